/**
 * Rejects an operator's change that cannot take effect whole and exactly, whichever interface it comes from. May use {@code request},
 * {@code scan}, {@code lag} and {@code verdict}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.guard;

import org.jspecify.annotations.NullMarked;
