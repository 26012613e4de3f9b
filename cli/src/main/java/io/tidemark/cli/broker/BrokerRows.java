package io.tidemark.cli.broker;

import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Prints brokers, one per row. */
final class BrokerRows {

    private static final List<String> COLUMNS = List.of(
            "broker", "state", "owner", "epoch", "acting", "token", "lastWriteAgeMillis", "skipped", "unseenChanges");

    /** Matches text that a spreadsheet would evaluate as a formula. */
    private static final Pattern FORMULA = Pattern.compile("\\s*[=+@-]");

    private BrokerRows() {}

    static void print(Terminal terminal, OutputOption output, List<BrokerStatus> brokers) throws IOException {
        try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
            for (BrokerStatus broker : brokers) {
                rows.row(
                        broker.name(),
                        broker.attached() ? "attached" : "detached",
                        owner(broker, output.format()),
                        broker.epoch(),
                        broker.acting(),
                        broker.token(),
                        broker.lastWriteAge().toMillis(),
                        broker.skipped(),
                        broker.unseenChanges());
            }
        }
    }

    /** A claimant may give any printable text as its address. In CSV, a leading apostrophe keeps that text inert. */
    private static String owner(BrokerStatus broker, OutputFormat format) {
        String owner = broker.owner();
        return format == OutputFormat.csv && FORMULA.matcher(owner).lookingAt() ? "'" + owner : owner;
    }
}
