package io.tidemark.advice;

import io.tidemark.core.protocol.WarningCode;
import io.tidemark.core.text.Words;
import java.util.List;
import java.util.Optional;

/** What the states of a cluster's voters mean for writes, and for the next failure. */
public record Voters(List<Voter> all) {

    /** As in conf/monitoring/alerts.yml. */
    private static final long ENTRIES_BEHIND_MAX = 10_000;

    /** The state of a member's log. */
    public enum Log {
        OK,
        FULL,
        STALLED;

        /** Judges by the member's own warnings, and by the leader's. */
        public static Log of(String member, List<String> warnings, List<String> leadersWarnings) {
            if (WarningCode.LOG_FULL.isIn(warnings)) {
                return FULL;
            }
            return WarningCode.LOG_STALLED.isIn(warnings)
                            || WarningCode.FOLLOWERS_STALLED
                                    .nodesIn(leadersWarnings)
                                    .contains(member)
                    ? STALLED
                    : OK;
        }
    }

    /**
     * One voter, as a node or a command sees it.
     *
     * @param role "" if the voter does not respond
     * @param behind the number of entries that it has yet to apply
     */
    public record Voter(String name, String role, Log log, long behind) {
        private boolean isLeader() {
            return role.equals("LEADER");
        }

        /** Whether the cluster can count on it to store writes, and to lead. */
        private boolean isHealthy() {
            return (isLeader() || role.equals("FOLLOWER")) && log == Log.OK && behind <= ENTRIES_BEHIND_MAX;
        }
    }

    /** Returns why no write can succeed although there is a leader. A silent voter may still store entries. */
    public Optional<String> whyNoWrites() {
        List<String> stalled = all.stream()
                .filter(voter -> voter.log == Log.STALLED)
                .map(Voter::name)
                .toList();
        return all.stream()
                .filter(voter -> voter.isLeader() && voter.log == Log.FULL)
                .findFirst()
                .map(leader -> "the log's disk is full on node " + leader.name + ". Free some space there")
                .or(() -> !stalled.isEmpty() && all.size() - stalled.size() < majority()
                        ? Optional.of("a majority of the nodes must store each write, but none is stored on "
                                + Words.some(stalled) + ". Check the disks there")
                        : Optional.empty());
    }

    /** Returns the warning that so many voters are unhealthy that no further one may fail. */
    public Optional<String> lostSpare() {
        return healthy() < all.size() && healthy() <= majority()
                ? Optional.of("Only " + healthy() + " of the " + all.size() + " voting nodes "
                        + (healthy() == 1 ? "is" : "are")
                        + " healthy. Restart no other node, because Tidemark may stop if one more fails.")
                : Optional.empty();
    }

    /** Says how many further voters may fail. */
    public String tolerance() {
        return lostSpare()
                .orElse(
                        healthy() > majority()
                                ? "Tidemark tolerates the loss of " + Words.count(healthy() - majority(), "node") + "."
                                : "If " + (all.size() == 1 ? all.get(0).name : "one")
                                        + " fails, Tidemark cannot save offsets.");
    }

    private long healthy() {
        return all.stream().filter(Voter::isHealthy).count();
    }

    private int majority() {
        return all.size() / 2 + 1;
    }
}
