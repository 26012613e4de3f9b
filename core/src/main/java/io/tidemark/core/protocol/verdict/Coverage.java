package io.tidemark.core.protocol.verdict;

import io.tidemark.core.protocol.verdict.Verdicts.Heard;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Combines the exceptions that one broker's members report. They have no influence on the {@link Verdicts verdict}. */
public final class Coverage {
    static final Uncovered OLD_NODE = withoutGroups(
            "old-node",
            "There may be more to fix, because a node of release 0.4.0 does not pass on all that the replicas report.",
            "Upgrade all nodes.");

    static final Uncovered PREVIOUS_SECRET = withoutGroups(
            Uncovered.PREVIOUS_SECRET,
            "A replica still signs with its account's previous secret. Revoking that secret would cut it off from Tidemark.",
            "Give it the new secret first, in a site with brokers/install. A jar up to 0.7.0 stays listed until its broker restarts.");

    /** The only release whose jar sends reports without exceptions. */
    private static final String OLD_RELEASE = "0.4.0";

    private Coverage() {}

    /** Returns one exception per kind. If several members have a kind, the groups are those of the latest master. */
    public static List<Uncovered> of(List<Heard> reports) {
        Map<String, Uncovered> byKind = new LinkedHashMap<>();
        List<MemberReport> live = reports.stream()
                .filter(Heard::isLive)
                .map(Heard::report)
                .sorted(Comparator.comparingLong(
                                (MemberReport report) -> -report.forecast().token())
                        .thenComparing(MemberReport::address))
                .toList();
        for (MemberReport report : live) {
            for (Uncovered found : report.uncovered() == null ? List.of(unreported(report)) : report.uncovered()) {
                byKind.merge(found.kind(), found.withMembers(List.of(report.address())), Coverage::join);
            }
        }
        return List.copyOf(byKind.values());
    }

    private static Uncovered join(Uncovered first, Uncovered next) {
        return first.withMembers(
                Stream.concat(first.members().stream(), next.members().stream()).toList());
    }

    /** An old node drops the exceptions from the reports that it relays, so their absence does not prove an old jar. */
    private static Uncovered unreported(MemberReport report) {
        if (!report.pluginVersion().equals(OLD_RELEASE)) {
            return OLD_NODE;
        }
        String progress = report.rocketMqVersion().startsWith("4.")
                ? "transactions"
                : "POP retries, transactions and timer messages";
        return withoutGroups(
                "old-plugin",
                "With the 0.4.0 jar, a failover can repeat " + progress
                        + ", and a consumer that survives it can skip messages. That jar reports no other exceptions.",
                "Install the current jar on each replica.");
    }

    private static Uncovered withoutGroups(String kind, String description, String remedy) {
        return new Uncovered(kind, description, remedy, List.of(), List.of(), 0, -1);
    }
}
