package io.tidemark.cli.broker;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerNotice;
import io.tidemark.client.BrokerStatus;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Prints brokers, one per row. */
final class BrokerListing {

    private static final List<String> COLUMNS = List.of(
            "broker", "state", "owner", "epoch", "acting", "token", "lastWriteAgeMillis", "skipped", "unseenChanges");

    /** Older notices are left out of the table, so that it shows only those that may still need attention. */
    private static final Duration NOTICE_AGE_MAX = Duration.ofHours(24);

    private BrokerListing() {}

    /** Prints the brokers without their modes and notices. */
    static void print(Terminal terminal, OutputOption output, List<BrokerStatus> brokers) throws IOException {
        try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
            for (BrokerStatus broker : brokers) {
                rows.row(cells(broker).toArray());
            }
        }
    }

    /**
     * Prints the brokers with their notices. A table has only a notice's kind, and the text follows the table.
     *
     * @param observing the names of the brokers that are observing
     */
    static void print(
            Terminal terminal,
            OutputOption output,
            List<BrokerStatus> brokers,
            Set<String> observing,
            List<BrokerNotice> notices)
            throws IOException {
        boolean isTable = output.forPeople();
        Map<String, BrokerNotice> shown = new LinkedHashMap<>();
        for (BrokerNotice notice : notices) {
            if (!isTable || notice.age().compareTo(NOTICE_AGE_MAX) <= 0) {
                shown.put(notice.broker(), notice);
            }
        }
        List<String> columns = new ArrayList<>(COLUMNS);
        columns.add("observing");
        columns.addAll(isTable ? List.of("notice") : List.of("noticeKind", "notice", "noticeAgeMillis"));
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (BrokerStatus broker : brokers) {
                BrokerNotice notice = shown.get(broker.name());
                List<@Nullable Object> cells = cells(broker);
                cells.add(observing.contains(broker.name()));
                cells.add(notice == null ? null : new FreeText(notice.kind()));
                if (!isTable) {
                    cells.add(notice == null ? null : new FreeText(notice.text()));
                    cells.add(notice == null ? null : (Long) notice.age().toMillis());
                }
                rows.row(cells.toArray());
            }
        }
        if (isTable) {
            shown.values().forEach(notice -> printText(terminal.out(), notice));
        }
    }

    private static void printText(PrintWriter out, BrokerNotice notice) {
        out.println();
        out.println(
                notice.broker() + ": " + new FreeText(notice.kind()) + ", " + Words.duration(notice.age()) + " ago");
        out.println("  " + new FreeText(notice.text()));
        out.flush();
    }

    private static List<@Nullable Object> cells(BrokerStatus broker) {
        return new ArrayList<>(List.of(
                broker.name(),
                broker.attached() ? "attached" : "detached",
                new FreeText(broker.owner()),
                broker.epoch(),
                broker.acting(),
                broker.token(),
                broker.lastWriteAge().toMillis(),
                broker.skipped(),
                broker.unseenChanges()));
    }
}
