package io.tidemark.cli.file;

import io.tidemark.table.snapshot.ImportedText;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Locale;

/**
 * An estimate of the heap that one file's positions need. A file that does not fit is rejected while there is still
 * memory to report it.
 */
final class HeapBudget {

    /** Heap for the command itself: classes, connections and one batch in flight. */
    private static final long RESERVED_BYTES = 20L << 20;

    /** Heap for a position from reading until the commit: its key, its offset and its planned move. */
    private static final int PLANNED_POSITION_BYTES = 230;

    /** Heap for a row of a loaded table, without its name. */
    private static final int TABLE_ROW_BYTES = 276;

    private static final int TABLE_POSITION_BYTES = 24;

    private final long heapBytes;
    private long neededBytes = RESERVED_BYTES;
    private long positions;

    HeapBudget(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /** Returns a budget of this JVM's whole heap. */
    static HeapBudget ofJvm() {
        return new HeapBudget(Runtime.getRuntime().maxMemory());
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Accounts for a position that is going to be planned. */
    void addPosition(String row) throws UnusableFileException {
        add(PLANNED_POSITION_BYTES + row.length());
        positions++;
    }

    /**
     * Accounts for a JSON file before it is loaded, by counting its punctuation.
     *
     * @param planned whether its positions are going to be planned, not only loaded
     */
    void addJson(Path file, boolean planned) throws IOException {
        int positionBytes = TABLE_POSITION_BYTES + (planned ? PLANNED_POSITION_BYTES : 0);
        char[] buffer = new char[8_192];
        char previous = ' ';
        try (Reader in = new ImportedText(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                long bytes = count;
                for (int i = 0; i < count; i++) {
                    char c = buffer[i];
                    if (c == '{') {
                        bytes += TABLE_ROW_BYTES;
                    } else if (previous == ':' && c >= '0' && c <= '9') {
                        bytes += positionBytes;
                        positions++;
                    }
                    previous = c > ' ' ? c : previous;
                }
                add(bytes);
            }
        }
    }

    private void add(long bytes) throws UnusableFileException {
        neededBytes += bytes;
        if (neededBytes > heapBytes) {
            throw tooLarge();
        }
    }

    /** Returns the failure that names the limit and how to raise it. */
    UnusableFileException tooLarge() {
        return new UnusableFileException(String.format(
                Locale.ROOT,
                "too large for the Java heap limit of %,d MiB%s; split the file, or raise the limit, for example with"
                        + " JAVA_TOOL_OPTIONS=-Xmx%dg",
                heapBytes >> 20,
                positions == 0 ? "" : String.format(Locale.ROOT, ", which holds about %,d of its positions", positions),
                2 * (heapBytes >> 30) + 2));
    }
}
