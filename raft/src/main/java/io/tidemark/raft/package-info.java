/**
 * The API of the replicated offset store, {@link io.tidemark.raft.OffsetStore}, and its implementation, {@link
 * io.tidemark.raft.ReplicatedOffsetStore}.
 *
 * A commit is batched in {@code write}, sent to the leader by {@code forward} if this node is a follower, and applied
 * in {@code apply}. A read waits in {@code read}. Members are changed in {@code admin}.
 *
 * The subpackages may use the API types of this package. In the other direction, only the implementation, its assembly
 * and the two entry points for stopped nodes may use subpackages other than {@code start}.
 */
@NullMarked
package io.tidemark.raft;

import org.jspecify.annotations.NullMarked;
