/**
 * Handlers that commit and read individual positions: the commit path and the read path. May use {@code request}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.offset;

import org.jspecify.annotations.NullMarked;
