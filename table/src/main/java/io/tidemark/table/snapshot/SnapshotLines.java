package io.tidemark.table.snapshot;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowLoader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot's bytes, for Jackson, with a shortcut for the lines that make up nearly all of the file: rows and their ages.
 * It saves about a fifth of the CPU time that a new JVM needs to load a million positions. Not thread-safe.
 *
 * <p>A read never passes a line feed, so Jackson holds nothing beyond the line in which an object or array has just begun.
 * The shortcut then takes the following lines, for as long as they are valid, have the writer's usual form, and are not
 * the last of their object or array. Jackson sees them as empty lines. It parses all others, and reports every error.
 */
final class SnapshotLines extends InputStream {

    private static final int BUFFER_BYTES = 256 * 1024;

    /** Longer lines are left to Jackson. */
    private static final int LINE_BYTES_MAX = 32 * 1024;

    /** A number of this many digits either fits a long or overflows to a negative value. */
    private static final int DIGITS_MAX = 19;

    private static final long NO_NUMBER = -1;

    private final InputStream in;

    /** Invariant: the byte at {@link #end} is 0, which ends every scan. */
    private final byte[] buffer = new byte[BUFFER_BYTES + 1];

    /** The numbers of one line. */
    private final long[] numbers = new long[LINE_BYTES_MAX / 2];

    private int position;
    private int end;
    private boolean ended;
    private boolean exhausted;

    /** The place of the scan within a line. */
    private int at;

    /** The number of bytes that have been read from this stream. */
    private long delivered;

    /** The line feeds of the lines that the shortcut has taken, and that have not been read yet. */
    private int emptyLines;

    SnapshotLines(InputStream in) {
        this.in = in;
    }

    /** Returns whether Jackson has asked for more bytes than there are. */
    boolean isExhausted() {
        return exhausted;
    }

    long delivered() {
        return delivered;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        int count = Math.min(length, emptyLines);
        if (count > 0) {
            Arrays.fill(target, from, from + count, (byte) '\n');
            emptyLines -= count;
        } else if (length > 0) {
            fill();
            if (position == end) {
                exhausted = true;
                return -1;
            }
            int most = Math.min(length, end - position);
            do {
                count++;
            } while (count < most && buffer[position + count] != '\n');
            System.arraycopy(buffer, position, target, from, count);
            position += count;
        }
        delivered += count;
        return count;
    }

    /** Adds the following rows of a broker to a table, and their keys to {@code keys}. */
    void readRows(String broker, OffsetTable.Builder table, List<String> keys) throws IOException {
        RowLoader rows;
        try {
            rows = new RowLoader(table, broker);
        } catch (InvalidPositionException e) {
            return; // the name fails again when Jackson has parsed a row, and the error then names its place
        }
        for (String key = readRow(rows); key != null; key = readRow(rows)) {
            keys.add(key);
            takeLine();
        }
    }

    /** Adds the next line's row and returns its key, or returns null. The JVM compiles a method sooner than a loop. */
    private @Nullable String readRow(RowLoader rows) throws IOException {
        if (!beginLine() || !skip('"')) {
            return null;
        }
        int name = at;
        int nameLength = scanName();
        int size = skip('"') && skip(':') ? scanOffsets() : 0;
        return size > 0 && endsLine() && buffer[at + 1] == '"'
                ? rows.add(buffer, name, nameLength, numbers, size)
                : null;
    }

    /** Scans up to the next quotation mark, and returns the length. */
    private int scanName() {
        byte[] text = buffer;
        int first = at;
        int next = first;
        while (text[next] != '"' && text[next] != 0) {
            next++;
        }
        at = next;
        return next - first;
    }

    /** Scans the offsets of the queues 0, 1, 2 and so on. Returns their number, or 0 for any other text. */
    private int scanOffsets() {
        int size = 0;
        while (size < numbers.length && skip(size == 0 ? '{' : ',')) {
            long offset = skip('"') && scanNumber() == size && skip('"') && skip(':') ? scanNumber() : NO_NUMBER;
            if (offset == NO_NUMBER) {
                return 0;
            }
            numbers[size++] = offset;
        }
        return skip('}') ? size : 0;
    }

    /** Sets the moved times of the first of these rows from the following elements, and returns for how many. */
    int readAges(List<String> keys, long timeMillis, OffsetTable.Builder table) throws IOException {
        int done = 0;
        while (done < keys.size() && readAge(keys.get(done), timeMillis, table)) {
            done++;
            takeLine();
        }
        return done;
    }

    private boolean readAge(String key, long timeMillis, OffsetTable.Builder table) throws IOException {
        int size = beginLine() ? scanTimes(timeMillis) : 0;
        if (size == 0 || !endsLine() || !(buffer[at + 1] == '[' || isDigit(buffer[at + 1]))) {
            return false;
        }
        try {
            table.moved(key, Arrays.copyOf(numbers, size));
            return true;
        } catch (IllegalArgumentException e) {
            return false; // the line fails again when Jackson has parsed it, and the error then names its place
        }
    }

    /** Scans an age or an array of ages, and converts them to times. Returns their number, or 0 for any other text. */
    private int scanTimes(long timeMillis) {
        boolean isArray = skip('[');
        int size = 0;
        do {
            long age = scanNumber();
            if (age == NO_NUMBER || age > timeMillis / 1_000 || size == numbers.length) {
                return 0;
            }
            numbers[size++] = MovedText.seconds(age, timeMillis);
        } while (isArray && skip(','));
        return !isArray || skip(']') ? size : 0;
    }

    private long scanNumber() {
        int first = at;
        int next = first;
        long number = 0;
        while (isDigit(buffer[next])) {
            number = 10 * number + (buffer[next++] - '0');
        }
        at = next;
        int digits = next - first;
        return digits == 0 || digits > DIGITS_MAX || number < 0 || (digits > 1 && buffer[first] == '0')
                ? NO_NUMBER
                : number;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    private boolean beginLine() throws IOException {
        fill();
        at = position;
        return skip('\n');
    }

    /** Skips a comma, and returns whether a line feed follows it. */
    private boolean endsLine() {
        return skip(',') && buffer[at] == '\n';
    }

    private void takeLine() {
        position = at;
        emptyLines++;
    }

    private boolean skip(char expected) {
        boolean found = buffer[at] == expected;
        if (found) {
            at++;
        }
        return found;
    }

    /** Makes a whole line available, unless it is too long. */
    private void fill() throws IOException {
        if (end - position < LINE_BYTES_MAX && !ended) {
            System.arraycopy(buffer, position, buffer, 0, end - position);
            end -= position;
            position = 0;
            end += in.readNBytes(buffer, end, BUFFER_BYTES - end);
            ended = end < BUFFER_BYTES;
            buffer[end] = 0;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
