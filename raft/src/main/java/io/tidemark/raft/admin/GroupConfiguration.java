package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;

/**
 * Changes the Raft group's configuration on the leader, one node at a time. Each change blocks until it is committed,
 * fails or times out. Called by the administration thread.
 */
interface GroupConfiguration {

    Status addLearner(PeerId peer) throws InterruptedException;

    Status removeLearner(PeerId peer) throws InterruptedException;

    Status addVoter(PeerId peer) throws InterruptedException;

    Status removeVoter(PeerId peer) throws InterruptedException;

    /** Whether the last change is still in progress. If so, also proposes a no-op to help it finish. */
    boolean isChanging();

    /** Proposes a no-op entry, for a node that makes progress only when a new entry arrives. */
    void moveLogOn();

    /** Returns the voters that respond to this leader, including itself; none if this node is not the leader. */
    List<PeerId> respondingVoters();

    /** Returns this leader's commit index. */
    long committedIndex();
}
