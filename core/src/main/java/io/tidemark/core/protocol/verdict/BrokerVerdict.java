package io.tidemark.core.protocol.verdict;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Whether a broker's next failover is protected. An unknown number is -1, and an unknown text is "".
 *
 * @param kind a short, stable name of the cause; "" if the broker is protected
 * @param cause the reason for the verdict, as sentences
 * @param remedy what to do, as sentences; "" if the broker is protected
 * @param judgedBy "failover", or "restart" if the broker has no slave and has not lost one
 * @param observing whether every member whose mode is known only observes
 * @param repeatsWithout about how many messages a failover would repeat now without Tidemark. It assumes that all
 *     consumers restart or rebalance; one that keeps its queues continues from its own memory. It includes delayed messages and the
 *     broker's other own writes
 * @param repeatsWith the same with Tidemark in its full mode
 * @param skippedGroups some of the groups that Tidemark cannot store; empty unless the account may read all groups
 * @param members the master, if it is known, and then the others
 */
public record BrokerVerdict(
        String broker,
        Verdict verdict,
        String kind,
        String cause,
        String remedy,
        String judgedBy,
        boolean observing,
        long repeatsWithout,
        long repeatsWith,
        List<String> skippedGroups,
        List<Member> members) {
    public BrokerVerdict {
        Stream.<Object>of(broker, verdict, kind, cause, remedy, judgedBy).forEach(Objects::requireNonNull);
        skippedGroups = List.copyOf(skippedGroups);
        members = List.copyOf(members);
    }

    /**
     * A master or slave, with its own part of the verdict.
     *
     * @param address its address for clients, or that of its replication connection if it has sent no report
     * @param role "master", "slave", "acting-master" or "starting"
     * @param state "reporting", "silent" (it may run, but sends no reports), "stopped" (cleanly) or "vanished"
     * @param mode "full", "strict" or "observe"
     * @param behindMillis how far a slave's standby state is behind
     * @param reportAgeMillis the time since the node received the member's latest report
     */
    public record Member(
            String address,
            String role,
            String state,
            String mode,
            String pluginVersion,
            String rocketMqVersion,
            long behindMillis,
            long reportAgeMillis,
            Verdict verdict,
            String kind,
            String cause,
            String remedy) {
        public Member {
            Stream.<Object>of(address, role, state, mode, pluginVersion, rocketMqVersion, verdict, kind, cause, remedy)
                    .forEach(Objects::requireNonNull);
        }

        /** Returns whether the member has stopped or vanished, so that it can be retired. */
        public boolean hasLeft() {
            return state.equals("stopped") || state.equals("vanished");
        }
    }

    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerVerdict withoutGroups() {
        return new BrokerVerdict(
                broker,
                verdict,
                kind,
                cause,
                remedy,
                judgedBy,
                observing,
                repeatsWithout,
                repeatsWith,
                List.of(),
                members);
    }
}
