package io.tidemark.raft.admin;

import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;

/**
 * Tracks whether this node lacks an election timer, in which case it never stands for election. JRaft starts the timer
 * at startup and at each new term, unless the node is a learner. JRaft decides this just before the watch learns of the
 * term, so a node that is promoted in between is assumed to have a timer. Thread-safe.
 */
public final class ElectionTimerWatch {

    private final Members members;

    private volatile boolean lacksTimer;

    public ElectionTimerWatch(Members members, Leadership leadership) {
        this.members = members;
        leadership.watch(this::leadershipChanged);
    }

    /** Records the initial state, once JRaft has loaded the configuration from the log. */
    public void nodeStarted() {
        lacksTimer = members.isLearner();
    }

    private void leadershipChanged(Leadership.View view) {
        if (view.hasLeader() && members.isVoter()) {
            lacksTimer = false;
        }
    }

    public boolean lacksTimer() {
        return lacksTimer;
    }
}
