package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerState;
import io.tidemark.advice.BrokerSummary;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints {@code brokers check} for people: what a state means for consumers, what to fix, the figures, and the replicas. */
record CheckText(Terminal terminal, OutputOption output, SiteReading site, boolean explains) {
    private static final List<String> LEGEND = List.of(
            "STATE   whether consumers would keep their progress if this replica took over or restarted",
            "MODE    full or strict: the plug-in protects consumers; observe: it only measures",
            "BEHIND  how long the slave has lacked messages that the latest offsets depend on");

    /** Prints one broker, or all for null. */
    void print(@Nullable String name) throws IOException {
        List<BrokerSummary> brokers = site.report().brokers().stream()
                .filter(broker -> name == null || broker.broker().equals(name))
                .toList();
        for (int i = 0; i < brokers.size(); i++) {
            if (i > 0) {
                terminal.out().println();
            }
            print(brokers.get(i));
        }
        if (explains && brokers.stream().anyMatch(broker -> !broker.members().isEmpty())) {
            terminal.out().println();
            LEGEND.forEach(terminal.out()::println);
        }
    }

    private void print(BrokerSummary broker) throws IOException {
        terminal.out()
                .println(new FreeText(broker.broker()) + ": "
                        + terminal.coloured(broker.state().word())
                        + (broker.caveat().isEmpty() ? "" : ", " + broker.caveat()));
        // The first sentence of a ready broker says what its state means.
        List<String> sentences = broker.sentences();
        boolean isExplained = broker.state().isReady() && !sentences.isEmpty();
        terminal.paragraph(2, isExplained ? sentences.get(0) : effect(broker));
        ReportText fixes = new ReportText(terminal, output, site.report());
        site.report().fixes().stream()
                .filter(fix -> fix.broker().equals(broker.broker()))
                .forEach(fix -> {
                    terminal.out().println();
                    fixes.print("To fix", fix);
                });
        printReplicas(broker);
    }

    private String effect(BrokerSummary broker) {
        if (broker.state() == BrokerState.NOT_COVERED) {
            return "Tidemark does not protect this broker's consumers. A failover can make them repeat messages.";
        }
        if (site.checksOf(broker.broker()).stream()
                .anyMatch(check -> check.verdict().observing())) {
            return "Consumers are served as without Tidemark, because the plug-in only observes.";
        }
        return broker.state() == BrokerState.UNKNOWN
                ? "It is not known whether consumers would keep their progress in a failover now."
                : "A failover now could make consumers repeat messages, as without Tidemark.";
    }

    private void printReplicas(BrokerSummary broker) throws IOException {
        if (broker.members().isEmpty()) {
            return;
        }
        terminal.out().println();
        try (RowPrinter rows = output.rows(
                terminal,
                List.of("role", "address", "state", "mode", "pluginVersion", "rocketMqVersion", "behindMillis"))) {
            for (BrokerSummary.Replica member : broker.members()) {
                rows.row(
                        member.role(),
                        member.address(),
                        member.state().word(),
                        member.mode(),
                        member.pluginVersion(),
                        member.rocketMqVersion(),
                        member.behindMillis() < 0 ? null : (Long) member.behindMillis());
            }
        }
    }
}
