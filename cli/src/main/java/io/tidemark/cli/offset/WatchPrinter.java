package io.tidemark.cli.offset;

import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupListener;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Prints the changes that a group's watch reports. Runs on the watch's thread. */
final class WatchPrinter implements GroupListener {

    static final List<String> COLUMNS =
            List.of("revision", "time", "broker", "topic", "queueId", "from", "to", "difference");

    private final Terminal terminal;
    private final RowPrinter rows;
    private final PositionChoice choice;
    private final Runnable finish;

    /** The selected positions' offsets, from which the missed changes are derived when the group is listed again. */
    private final Map<PositionKey, Long> offsets = new HashMap<>();

    private long remaining;
    private boolean started;

    /** @param finish ends the watch; called after {@code limit} rows, or when the output has no reader */
    WatchPrinter(Terminal terminal, RowPrinter rows, PositionChoice choice, long limit, Runnable finish) {
        this.terminal = terminal;
        this.rows = rows;
        this.choice = choice;
        this.remaining = limit;
        this.finish = finish;
    }

    @Override
    public void listed(GroupDescription group) {
        Map<PositionKey, Long> listed = new HashMap<>();
        choice.of(group.positions()).forEach(position -> listed.put(position.key(), position.offset()));
        if (!started) {
            started = true;
            offsets.putAll(listed);
            terminal.say("Watching " + ChangePlan.count(listed.size(), "position") + " of " + group.group()
                    + " from revision " + group.revision() + ". Press Ctrl-C to stop.");
            return;
        }
        terminal.say("The watch continues at revision " + group.revision()
                + ". Rows without a time sum up the changes that it missed.");
        Set<PositionKey> keys = new TreeSet<>(offsets.keySet());
        keys.addAll(listed.keySet());
        print(keys.stream()
                .map(key -> new Row(new PlannedMove(key, offsets.get(key), listed.get(key)), group.revision(), null))
                .toList());
    }

    @Override
    public void changed(List<OffsetChange> changes) {
        print(changes.stream()
                .filter(change -> choice.matches(change.key()))
                .map(change -> new Row(
                        new PlannedMove(
                                change.key(),
                                change.before().orElse(null),
                                change.after().orElse(null)),
                        change.revision(),
                        change.time().toString()))
                .toList());
    }

    @Override
    public void retrying(TidemarkException cause) {
        terminal.say("The watch is interrupted, and keeps retrying: " + cause.getMessage());
    }

    private record Row(
            PlannedMove move, long revision, @Nullable String time) {}

    private void print(List<Row> changes) {
        List<Row> shown = changes.stream()
                .filter(row -> row.move().changes())
                .limit(remaining)
                .toList();
        if (shown.isEmpty()) {
            return;
        }
        try {
            for (Row row : shown) {
                print(row);
            }
            rows.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        remaining -= shown.size();
        if (remaining == 0
                || terminal.out().checkError()
                || terminal.readerExited().getAsBoolean()) {
            finish.run();
        }
    }

    private void print(Row row) throws IOException {
        PlannedMove move = row.move();
        PositionKey key = move.key();
        offsets.compute(key, (same, old) -> move.to());
        rows.row(
                row.revision(),
                row.time(),
                RowKey.broker(key.row()),
                RowKey.topic(key.row()),
                key.queueId(),
                move.from(),
                move.to(),
                move.difference());
    }
}
