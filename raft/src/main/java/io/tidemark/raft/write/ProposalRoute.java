package io.tidemark.raft.write;

/**
 * A path from the batcher to the Raft log: the local Raft node on a leader, or the leader's batcher on a follower.
 * Called by one thread at a time.
 */
public interface ProposalRoute {

    /**
     * Sends the batch without waiting. The batch is settled exactly once, possibly before this returns. Never throws.
     */
    void propose(ProposedBatch batch);
}
