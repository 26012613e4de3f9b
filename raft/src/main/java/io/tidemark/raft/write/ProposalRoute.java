package io.tidemark.raft.write;

/**
 * A path from the batcher to the Raft log. On a leader, the route leads to the local Raft node. On a follower, it leads
 * to the leader's batcher. Called only by the batcher's thread.
 */
public interface ProposalRoute {

    /**
     * Sends the batch without waiting. The batch's outcome is set exactly once, possibly before this method returns.
     * Never throws.
     */
    void propose(ProposedBatch batch);
}
