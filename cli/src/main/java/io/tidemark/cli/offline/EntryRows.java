package io.tidemark.cli.offline;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.table.Author;
import io.tidemark.table.stopped.LoggedEntry;
import io.tidemark.table.stopped.StoppedLog;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints log entries up to a limit, and records whether any had a problem. */
final class EntryRows implements StoppedLog.Visitor {

    static final List<String> COLUMNS = List.of(
            "index", "term", "type", "time", "positions", "bytes", "problem", "kind", "account", "address", "reason");

    private final Heading heading;
    private final long limit;

    /** Null until the first entry, so that no header is printed for an unreadable log. */
    private @Nullable RowPrinter rows;

    private long printed;
    private boolean problemSeen;

    EntryRows(Heading heading, long limit) {
        this.heading = heading;
        this.limit = limit;
    }

    boolean problemSeen() {
        return problemSeen;
    }

    @Override
    public boolean entry(LoggedEntry entry) throws IOException {
        Long millis = entry.timeMillis();
        Optional<Author> author = Optional.ofNullable(entry.author());
        started()
                .row(
                        entry.index(),
                        entry.term(),
                        entry.type(),
                        millis == null ? null : Instant.ofEpochMilli(millis).toString(),
                        entry.positions(),
                        entry.bytes(),
                        entry.problem().isEmpty() ? null : entry.problem(),
                        author.map(by -> by.kind().name().toLowerCase(Locale.ROOT))
                                .orElse(null),
                        author.map(by -> new FreeText(by.account())).orElse(null),
                        author.map(by -> new FreeText(by.address())).orElse(null),
                        author.map(by -> new FreeText(by.reason())).orElse(null));
        problemSeen |= !entry.problem().isEmpty();
        printed++;
        return printed < limit;
    }

    /** Finishes the output after the last entry. */
    void end() throws IOException {
        started().close();
    }

    private RowPrinter started() throws IOException {
        if (rows == null) {
            rows = heading.print();
        }
        return rows;
    }

    /** Prints the header and returns the printer for the rows. */
    interface Heading {
        RowPrinter print() throws IOException;
    }
}
