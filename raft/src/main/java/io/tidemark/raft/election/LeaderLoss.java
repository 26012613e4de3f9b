package io.tidemark.raft.election;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.Map;

/**
 * A voter's report that the connection from a term's leader has closed. A term has one leader, so equal terms mean the same
 * leader. The report does not change while it stands, so all voters compare the same values.
 *
 * @param term the leader's term
 * @param lastEntry the end of the voter's log at that moment
 */
record LeaderLoss(long term, LogId lastEntry) {

    /** What a voter does after it has asked the others. */
    enum Decision {
        STAND,
        /** The leader is alive, or another voter stands. */
        STAY_FOLLOWER,
        ASK_AGAIN
    }

    /**
     * Decides for the voter with this report. Every voter that can be reached must have lost the leader too, and together they
     * must be a majority. The longest log stands, because every voter accepts it; of equal logs, the lowest address.
     *
     * @param others the states of all other voters to which there is a connection
     * @param voters the number of all voters
     */
    Decision decide(PeerId self, Map<PeerId, PeerStateReply> others, int voters) {
        boolean unanimous = true;
        for (Map.Entry<PeerId, PeerStateReply> other : others.entrySet()) {
            PeerStateReply state = other.getValue();
            if (state.term() > term || (state.term() == term && state.role().equals("LEADER"))) {
                return Decision.STAY_FOLLOWER;
            }
            if (state.lostLeaderTerm() != term) {
                unanimous = false;
                continue;
            }
            int longer = new LogId(state.lastLogIndex(), state.lastLogTerm()).compareTo(lastEntry);
            if (longer > 0 || (longer == 0 && other.getKey().toString().compareTo(self.toString()) < 0)) {
                return Decision.STAY_FOLLOWER;
            }
        }
        return unanimous && others.size() + 1 > voters / 2 ? Decision.STAND : Decision.ASK_AGAIN;
    }
}
