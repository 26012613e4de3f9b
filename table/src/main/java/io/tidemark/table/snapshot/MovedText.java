package io.tidemark.table.snapshot;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes and parses a snapshot's member {@code tidemark.moved}. It has one element for each row of {@code offsetTable}
 * and {@code brokers}, in the order of the file, so it repeats no names.
 *
 * <pre>
 * "moved":[
 * [1,61,0],            an age for each position of the row
 * 3601                 one age for all positions of the row
 * ]
 * </pre>
 *
 * <p>An age is 1 plus the seconds from the move to the table's time, or 0 if the time of the move is unknown. Active
 * positions thus take a single digit.
 */
final class MovedText {

    private final long timeMillis;

    /** The elements so far, about 3 bytes per position. Keeping them saves a second pass over the rows. */
    private final List<byte[]> text = new ArrayList<>();

    private final AsciiBuffer elements = new AsciiBuffer(new OutputStream() {
        @Override
        public void write(int b) {
            text.add(new byte[] {(byte) b});
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            text.add(Arrays.copyOfRange(bytes, from, from + length));
        }
    });

    private boolean hasRows;
    private boolean hasTimes;

    /** @param timeMillis the table's time */
    MovedText(long timeMillis) {
        this.timeMillis = timeMillis;
    }

    /** Adds the element of the file's next row. */
    void add(OffsetRow row) throws IOException {
        if (hasRows) {
            elements.append(',');
        }
        hasRows = true;
        elements.append('\n');
        if (hasOneTime(row)) {
            hasTimes |= row.movedSeconds(0) != 0;
            elements.append(age(row.movedSeconds(0), timeMillis));
            return;
        }
        hasTimes = true;
        for (int i = 0, size = row.size(); i < size; i++) {
            elements.append(i == 0 ? '[' : ',');
            elements.append(age(row.movedSeconds(i), timeMillis));
        }
        elements.append(']');
    }

    /** Writes the member, unless no time is known. */
    void write(OffsetJsonWriter json) throws IOException {
        if (hasTimes) {
            elements.append('\n');
            elements.drain();
            json.list("moved", text);
        }
    }

    private static boolean hasOneTime(OffsetRow row) {
        for (int i = 1; i < row.size(); i++) {
            if (row.movedSeconds(i) != row.movedSeconds(0)) {
                return false;
            }
        }
        return true;
    }

    private static long age(long movedSeconds, long timeMillis) {
        if (movedSeconds > timeMillis / 1_000) {
            throw new IllegalStateException(
                    "movedSeconds=%s is after the table's timeMillis=%s".formatted(movedSeconds, timeMillis));
        }
        return movedSeconds == 0 ? 0 : timeMillis / 1_000 - movedSeconds + 1;
    }

    /** Sets the times in a table that already has the positions of {@code rows}, the row keys in file order. */
    static void read(OffsetJsonReader json, List<String> rows, long timeMillis, OffsetTable.Builder table)
            throws IOException {
        json.startArray("tidemark.moved");
        SnapshotLines lines = json.followingLines();
        int done = lines == null ? 0 : lines.readAges(rows, timeMillis, table);
        for (String row : rows.subList(done, rows.size())) {
            if (!json.nextElement()) {
                throw json.rejected("tidemark.moved has no element for the row " + OffsetJsonReader.abbreviate(row));
            }
            try {
                table.moved(row, readRow(json, timeMillis));
            } catch (IllegalArgumentException e) {
                throw json.rejected("tidemark.moved: " + e.getMessage());
            }
        }
        if (json.nextElement()) {
            throw json.rejected("tidemark.moved has more elements than the file's " + rows.size() + " rows");
        }
    }

    private static long[] readRow(OffsetJsonReader json, long timeMillis) throws IOException {
        if (!json.isArray()) {
            return new long[] {readSeconds(json, timeMillis)};
        }
        long[] seconds = new long[8];
        int count = 0;
        while (json.nextElement()) {
            if (count > PositionKey.QUEUE_ID_MAX) {
                throw json.rejected("tidemark.moved has more than " + count + " ages for one row");
            }
            if (count == seconds.length) {
                seconds = Arrays.copyOf(seconds, 2 * count);
            }
            seconds[count++] = readSeconds(json, timeMillis);
        }
        return Arrays.copyOf(seconds, count);
    }

    private static long readSeconds(OffsetJsonReader json, long timeMillis) throws IOException {
        long age = json.number("an age in tidemark.moved");
        if (age > timeMillis / 1_000) {
            throw json.rejected("tidemark.moved has the age " + age + ", expected at most " + timeMillis / 1_000);
        }
        return seconds(age, timeMillis);
    }

    /** Converts an age of at most the table's time in seconds to the time of the move. */
    static long seconds(long age, long timeMillis) {
        return age == 0 ? 0 : timeMillis / 1_000 - age + 1;
    }
}
