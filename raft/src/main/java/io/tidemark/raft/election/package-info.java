/** Starts an election before the timer does, when the leader's process has ended. */
@NullMarked
package io.tidemark.raft.election;

import org.jspecify.annotations.NullMarked;
