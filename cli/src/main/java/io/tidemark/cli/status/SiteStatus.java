package io.tidemark.cli.status;

import io.tidemark.advice.Fix;
import io.tidemark.advice.SiteReport;
import io.tidemark.cli.cluster.ClusterView;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.group.ShownStatus;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.GroupLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes say about themselves, the brokers and the groups, and the findings among that. The nodes decide each state; this only
 * orders them: an outage, the groups, the brokers, the nodes, and last the messages that were skipped earlier.
 *
 * @param report null if it could not be read
 * @param groups the worst ones
 */
record SiteStatus(ClusterView cluster, @Nullable SiteReport report, List<GroupLag> groups, List<Finding> findings) {

    private static final int GROUPS_MAX = 1_000;

    /**
     * Something that needs an operator.
     *
     * @param subject "nodes", "group", "broker" or "skips"
     * @param command the words of the command that says more; may be empty
     */
    record Finding(String subject, String text, List<String> command) {
        Finding(String subject, String text, String... command) {
            this(subject, text, List.of(command));
        }
    }

    static SiteStatus read(ClusterView cluster, Servers servers) {
        List<Finding> findings = new ArrayList<>();
        SiteReport report = null;
        List<GroupLag> groups = List.of();
        if (!cluster.isHeard()) {
            String text =
                    "No node has responded. Brokers keep serving their consumers, but no failover is protected while the nodes are down. "
                            + String.join("; ", cluster.troubles());
            return new SiteStatus(
                    cluster, null, groups, List.of(new Finding("nodes", text, "tidemark", "cluster", "status")));
        } else if (cluster.exitCode() != ExitCode.DONE) {
            findings.add(new Finding("nodes", cluster.summary()));
        }
        if (cluster.hasLeader()) {
            try (TidemarkClient client = servers.client()) {
                report = SiteReading.read(client, true).report();
                groups = client.lag()
                        .groups(GroupFilter.all()
                                .sortedBy(GroupFilter.Order.WORST)
                                .limit(GROUPS_MAX));
            } catch (TidemarkException e) {
                findings.add(new Finding(
                        "nodes",
                        "The " + (report == null ? "brokers and " : "") + "groups are not checked: " + e.getMessage()));
            }
        }
        groups.stream().filter(GroupLag::needsAttention).forEach(group -> findings.add(ofGroup(group)));
        if (report != null) {
            report.fixes().stream()
                    .filter(fix -> fix.urgency() != Fix.Urgency.ADVICE)
                    .forEach(fix -> findings.add(new Finding(
                            "broker",
                            fix.broker() + ": " + fix.problem(),
                            "tidemark",
                            "brokers",
                            "check",
                            fix.broker())));
        }
        cluster.lostSpare()
                .ifPresent(text -> findings.add(new Finding("nodes", text, "tidemark", "cluster", "status")));
        cluster.troubles()
                .forEach(trouble -> findings.add(new Finding("nodes", trouble, "tidemark", "cluster", "status")));
        if (report != null && !report.skipped().isEmpty()) {
            findings.add(new Finding("skips", report.skipped(), "tidemark", "redeliver"));
        }
        return new SiteStatus(cluster, report, groups, findings);
    }

    private static Finding ofGroup(GroupLag group) {
        String name = group.summary().group();
        return new Finding(
                "group",
                "Group " + name + " is " + ShownStatus.of(group) + ".",
                "tidemark",
                "groups",
                "describe",
                name);
    }

    int exitCode() {
        return cluster.exitCode() != ExitCode.DONE
                ? cluster.exitCode()
                : findings.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
