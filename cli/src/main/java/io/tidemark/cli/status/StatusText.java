package io.tidemark.cli.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.tidemark.advice.BrokerSummary;
import io.tidemark.advice.SiteReport;
import io.tidemark.cli.cluster.ClusterView;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.group.ShownStatus;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.status.SiteStatus.Finding;
import io.tidemark.client.GroupLag;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints a {@link SiteStatus}. */
record StatusText(Terminal terminal, OutputOption output, Servers servers) {

    private static final int ROWS_SHOWN = 5;

    /** The JSON document. */
    record Document(
            int exitCode,
            List<Finding> findings,
            List<ClusterView.Node> nodes,
            List<Broker> brokers,
            List<Group> groups) {

        static Document of(SiteStatus status, int groupsMax) {
            SiteReport report = status.report();
            return new Document(
                    status.exitCode(),
                    status.findings(),
                    status.cluster().nodes(),
                    report == null
                            ? List.of()
                            : report.brokers().stream().map(Broker::of).toList(),
                    status.groups().stream().limit(groupsMax).map(Group::of).toList());
        }
    }

    record Broker(String broker, String state, int replicas) {
        static Broker of(BrokerSummary broker) {
            return new Broker(
                    broker.broker(), broker.state().word(), broker.members().size());
        }
    }

    record Group(
            String group,
            String status,
            @Nullable Long lag,
            @Nullable Long lagMillis,
            @Nullable Long consumers) {
        static Group of(GroupLag group) {
            return new Group(
                    group.summary().group(),
                    ShownStatus.of(group).toString(),
                    group.lag().orElse(null),
                    group.lagTime().map(Duration::toMillis).orElse(null),
                    group.consumers().orElse(null));
        }
    }

    void print(SiteStatus status) throws IOException {
        Document document = Document.of(status, Integer.MAX_VALUE);
        if (output.format() == OutputFormat.json) {
            terminal.json(document);
        } else if (output.forPeople()) {
            printFindings(document.findings());
            printTables(document);
        } else {
            try (RowPrinter rows = output.rows(terminal, List.of("subject", "text", "command"))) {
                for (Finding finding : document.findings()) {
                    rows.row(finding.subject(), new FreeText(finding.text()), String.join(" ", finding.command()));
                }
            }
        }
    }

    private void printFindings(List<Finding> findings) {
        terminal.paragraph(
                0,
                findings.isEmpty()
                        ? "Nothing needs attention."
                        : Words.count(findings.size(), "thing") + (findings.size() == 1 ? " needs" : " need")
                                + " attention:");
        // Each subject has its own limit, so that many troubled groups hide no fault of a broker or node.
        for (List<Finding> ofSubject : findings.stream()
                .collect(groupingBy(Finding::subject, LinkedHashMap::new, toList()))
                .values()) {
            shown(ofSubject).forEach(finding -> terminal.paragraph(2, finding.text()));
            printRest(ofSubject, "");
        }
        findings.stream()
                .filter(finding -> !finding.command().isEmpty())
                .findFirst()
                .ifPresent(worst -> terminal.out().println(new FreeText(servers.step("Next:", worst.command()))));
    }

    private void printTables(Document document) throws IOException {
        terminal.out().println();
        try (RowPrinter rows = output.rows(terminal, List.of("node", "role", "client", "version"))) {
            for (ClusterView.Node node : document.nodes()) {
                rows.row(node.name(), node.role(), node.client(), node.version());
            }
        }
        if (!document.brokers().isEmpty()) {
            terminal.out().println();
            try (RowPrinter rows = output.rows(terminal, List.of("broker", "state", "replicas"))) {
                for (Broker broker : shown(document.brokers())) {
                    rows.row(broker.broker(), broker.state(), broker.replicas());
                }
            }
            printRest(document.brokers(), ", none worse");
        } else if (document.findings().isEmpty()) {
            terminal.paragraph(0, "No broker with the plug-in has connected yet.");
        }
        if (!document.groups().isEmpty()) {
            terminal.out().println();
            try (RowPrinter rows = output.rows(terminal, List.of("group", "status", "lag", "lagTime", "consumers"))) {
                for (Group group : shown(document.groups())) {
                    Long millis = group.lagMillis();
                    rows.row(
                            group.group(),
                            group.status(),
                            group.lag(),
                            millis == null ? null : Words.duration(millis),
                            group.consumers());
                }
            }
            if (shown(document.groups()).size() < document.groups().size()) {
                terminal.paragraph(2, "The other groups are no worse.");
            }
        }
    }

    private void printRest(List<?> all, String remark) {
        if (shown(all).size() < all.size()) {
            terminal.paragraph(
                    2, "And " + Words.number(all.size() - ROWS_SHOWN) + " more" + remark + ". --output wide has all.");
        }
    }

    private <T> List<T> shown(List<T> all) {
        return output.format() == OutputFormat.wide ? all : all.subList(0, Math.min(all.size(), ROWS_SHOWN));
    }
}
