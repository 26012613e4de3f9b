package io.tidemark.raft.admin;

import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;

/**
 * Watches whether this node lacks an election timer, without which it never stands for election. JRaft starts the timer
 * when the node starts and when a term begins, but not while the node is a learner. JRaft judges that a moment earlier than
 * this watch hears of the term: a node that became a voter in between is believed to have a timer. Any thread.
 */
public final class ElectionTimerWatch {

    private final Members members;

    private volatile boolean lacksTimer;

    public ElectionTimerWatch(Members members, Leadership leadership) {
        this.members = members;
        leadership.watch(this::leadershipChanged);
    }

    /** JRaft has come up, with what the log says of this node. */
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
