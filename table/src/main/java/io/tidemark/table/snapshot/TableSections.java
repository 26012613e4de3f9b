package io.tidemark.table.snapshot;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.PackedRows;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A table's rows, sorted into the sections of a snapshot. Not thread-safe. */
final class TableSections {

    /** The number of rows that are loaded into the CPU's cache together, so that their cache misses overlap. */
    private static final int ROWS_AHEAD = 16;

    private final PackedRows rows;

    /** The numbers of each broker's rows. */
    private final Map<String, IntStream.Builder> byBroker = new HashMap<>();

    private final List<KeyedRow> held = new ArrayList<>();
    private final WrittenPositions written = new WrittenPositions();
    private final MovedText moved;
    private final boolean storesTimes;

    /** Keeps the compiler from removing the loads of {@link #prefetch}. */
    @SuppressWarnings("unused")
    private long loaded;

    private record KeyedRow(String key, OffsetRow offsets) {}

    TableSections(PackedRows rows, TableSummary summary) {
        this.rows = rows;
        moved = new MovedText(summary.timeMillis());
        storesTimes = summary.formatLevel() >= FormatLevel.HISTORY;
        for (int r = 0; r < rows.size(); r++) {
            byBroker.computeIfAbsent(RowKey.broker(rows.key(r)), broker -> IntStream.builder())
                    .add(r);
            OffsetRow offsets = rows.row(r);
            if (HeldRowView.isAnyOf(offsets)) {
                held.add(new KeyedRow(rows.key(r), HeldRowView.of(offsets)));
            }
        }
    }

    /** Returns the brokers other than the default one, in the order of the file. */
    List<String> namedBrokers() {
        return byBroker.keySet().stream()
                .filter(broker -> !broker.isEmpty())
                .sorted()
                .toList();
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    /** Returns the count and hash of what has been written. */
    WrittenPositions written() {
        return written;
    }

    /** Writes a broker's rows into the current table. */
    void writeRows(String broker, OffsetJsonWriter json) throws IOException {
        int[] numbers =
                byBroker.getOrDefault(broker, IntStream.builder()).build().toArray();
        int suffixLength = broker.isEmpty() ? 0 : broker.length() + 1;
        for (int i = 0; i < numbers.length; i++) {
            if (i % ROWS_AHEAD == 0) {
                prefetch(numbers, i, Math.min(i + ROWS_AHEAD, numbers.length));
            }
            String key = rows.key(numbers[i]);
            OffsetRow offsets = rows.row(numbers[i]);
            json.row(key, key.length() - suffixLength, offsets);
            written.add(key, offsets);
            if (storesTimes) {
                moved.add(offsets);
            }
        }
    }

    private void prefetch(int[] numbers, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            OffsetRow row = rows.row(numbers[i]);
            sum += rows.key(numbers[i]).length() + row.queueId(0) + row.offset(0) + row.movedSeconds(0);
        }
        loaded += sum;
    }

    /** Writes the member {@code held}, if any position is held. */
    void writeHeld(OffsetJsonWriter json) throws IOException {
        if (hasHeld()) {
            json.startTable("held");
            for (KeyedRow row : held) {
                json.row(row.key(), row.offsets());
            }
            json.endWithinLine();
        }
    }

    /** Writes the member {@code moved}, after the rows of all brokers. */
    void writeMoved(OffsetJsonWriter json) throws IOException {
        moved.write(json);
    }
}
