/**
 * Limits on connections, commit rates and new positions, per address and per account. May use {@code request},
 * {@code access}, {@code settings} and the three shared types of {@code remoting}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.limit;

import org.jspecify.annotations.NullMarked;
