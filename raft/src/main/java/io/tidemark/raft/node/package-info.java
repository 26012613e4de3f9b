/**
 * The JRaft node: its options, start and shutdown. May use {@code cluster}, {@code read} and {@code rpc}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.node;

import org.jspecify.annotations.NullMarked;
