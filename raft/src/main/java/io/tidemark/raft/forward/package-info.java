/**
 * The ordered stream that carries batches from a follower to the leader. May use {@code write}, {@code cluster} and
 * {@code rpc}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.forward;

import org.jspecify.annotations.NullMarked;
