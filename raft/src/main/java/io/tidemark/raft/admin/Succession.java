package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.rpc.PeerStateReply;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides from the voters' states which of them may succeed a sick leader.
 *
 * @param others the states of the other voters that have just responded
 * @param voters the number of all voters
 * @param committedIndex the leader's commit index before it asked
 */
record Succession(
        PeerId self, Map<PeerId, PeerStateReply> others, int voters, long committedIndex, HandoverHistory history) {

    /** A voter that is more entries behind would delay all commits until it has applied them. */
    static final long BEHIND_MAX = 1_000;

    /** A node that has run for less may be restarting in a loop. */
    static final Duration UPTIME_MIN = Duration.ofSeconds(10);

    /** Returns the voters that are free of the cause, those first that have the best record. */
    List<PeerId> candidates(Sickness sickness) {
        return others.entrySet().stream()
                .filter(voter -> !voter.getValue().isLogUnwritable()
                        && sickness.isCuredBy(voter.getValue(), others.values(), voters))
                .sorted(Comparator.comparing(
                                (Map.Entry<PeerId, PeerStateReply> voter) -> hasJustStarted(voter.getValue()))
                        .thenComparing(voter -> voter.getValue().pausedMillis() >= PauseMeter.SICK_MILLIS_MIN)
                        .thenComparing(voter ->
                                history.strikes(voter.getKey(), others.values()).count()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns why a candidate must not be tried now, if there is a reason. */
    Optional<String> objection(PeerId candidate, Sickness sickness) {
        PeerStateReply state = others.get(candidate);
        if (state == null) {
            throw new IllegalArgumentException(candidate + " is no candidate");
        }
        if (history.strikes(candidate, others.values()).bar(sickness)) {
            return Optional.of("a recent handover to it failed or did not last, or it was sick itself");
        }
        if (state.appliedIndex() < committedIndex - BEHIND_MAX) {
            return Optional.of("it is behind");
        }
        long unreached = others.keySet().stream().filter(state::cannotReach).count();
        long votes = others.size() - unreached + (sickness.canVote() && !state.cannotReach(self) ? 1 : 0);
        if (votes <= voters / 2) {
            return Optional.of("it cannot get the votes of a majority");
        }
        if (sickness.isUrgent()) {
            return Optional.empty();
        }
        // Most commits succeed, so the successor must not be the worse leader for them.
        if (unreached > 0 || state.cannotReach(self)) {
            return Optional.of("it cannot connect to all voters");
        }
        if (state.pausedMillis() >= PauseMeter.SICK_MILLIS_MIN) {
            return Optional.of("its process keeps pausing");
        }
        return hasJustStarted(state) ? Optional.of("it has only just started") : Optional.empty();
    }

    private static boolean hasJustStarted(PeerStateReply voter) {
        return voter.uptimeMillis() > 0 && voter.uptimeMillis() < UPTIME_MIN.toMillis();
    }
}
