/**
 * Linearizable reads. They wait in {@code ReadIndexGate} until a Raft ReadIndex request, shared by all waiting reads,
 * has completed. May use {@code cluster}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.read;

import org.jspecify.annotations.NullMarked;
