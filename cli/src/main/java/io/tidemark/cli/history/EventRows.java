package io.tidemark.cli.history;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.OffsetChange;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints history events, with one row for each position. An event without positions, such as a claim, has one row. */
public final class EventRows {

    private static final List<String> COLUMNS = List.of(
            "revision",
            "time",
            "kind",
            "broker",
            "topic",
            "queueId",
            "from",
            "to",
            "account",
            "address",
            "undoes",
            "subject",
            "reason");

    /** Where the events of all groups have their group. */
    private static final int GROUP_COLUMN = COLUMNS.indexOf("queueId");

    private EventRows() {}

    /** Prints the events in the given order, limited to the selected positions. Without a chosen group, each row
     * names its group. Returns the number of rows. */
    public static long print(Terminal terminal, OutputOption output, List<HistoryEvent> events, PositionChoice choice)
            throws IOException {
        long printed = 0;
        boolean withGroup = choice.group().isEmpty();
        List<String> columns = new ArrayList<>(COLUMNS);
        if (withGroup) {
            columns.add(GROUP_COLUMN, "group");
        }
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (HistoryEvent event : events) {

                if (event.changes().isEmpty()) {
                    print(rows, event, Optional.empty(), withGroup);
                    printed++;
                }
                for (OffsetChange change : event.changes()) {
                    if (choice.matches(change.key())) {
                        print(rows, event, Optional.of(change), withGroup);
                        printed++;
                    }
                }
            }
        }
        return printed;
    }

    private static void print(RowPrinter rows, HistoryEvent event, Optional<OffsetChange> change, boolean withGroup)
            throws IOException {
        Optional<PositionKey> key = change.map(OffsetChange::key);
        List<@Nullable Object> cells = new ArrayList<>(Arrays.<@Nullable Object>asList(
                event.revision(),
                event.time().toString(),
                kind(event),
                key.map(PositionKey::row).map(RowKey::broker).orElse(null),
                key.map(PositionKey::row).map(RowKey::topic).orElse(null),
                key.map(PositionKey::queueId).orElse(null),
                change.flatMap(OffsetChange::before).orElse(null),
                change.flatMap(OffsetChange::after).orElse(null),
                new FreeText(event.account()),
                new FreeText(event.address()),
                event.undoes() == 0 ? null : (Long) event.undoes(),
                new FreeText(event.subject()),
                new FreeText(event.reason())));
        if (withGroup) {
            cells.add(GROUP_COLUMN, event.group());
        }
        rows.row(cells.toArray());
    }

    /** Returns an event's kind as the commands print it. */
    static String kind(HistoryEvent event) {
        return event.kind().name().toLowerCase(Locale.ROOT);
    }
}
