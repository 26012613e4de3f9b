/**
 * Handlers that list, reset, delete and clone the positions of groups. May use {@code request} and {@code scan}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.group;

import org.jspecify.annotations.NullMarked;
