/**
 * Runs requests that read the whole table on a thread of their own. Requests that wait share one pass over a frozen
 * table. May use {@code request}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.scan;

import org.jspecify.annotations.NullMarked;
