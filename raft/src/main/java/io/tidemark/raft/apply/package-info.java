/**
 * The state machine, which applies committed log entries to the offset table and is its only writer. May use {@code
 * write} and {@code cluster}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.apply;

import org.jspecify.annotations.NullMarked;
