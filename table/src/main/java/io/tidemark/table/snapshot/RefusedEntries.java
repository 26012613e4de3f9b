package io.tidemark.table.snapshot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the invalid entries of an offset file: the first 1,000 with their reasons, and the total count. Not
 * thread-safe. Only the file's reader modifies it, and only while reading.
 */
public final class RefusedEntries {

    /** Maximum number of entries reported individually. A file may have a million, all invalid for the same reason. */
    static final int TOLD_MAX = 1_000;

    private final List<String> told = new ArrayList<>();

    // Invariant: told.size() = min(count, TOLD_MAX).
    private long count;

    /**
     * Records a rejected entry.
     *
     * @param entry the entry's location: usually a row name ({@code topic@group}), or a line
     * @param reason why the entry, or one of its queues, is invalid
     */
    public void reject(String entry, String reason) {
        count++;
        if (told.size() < TOLD_MAX) {
            told.add(entry + ": " + reason);
        }
    }

    /** Returns the total number of rejected entries. */
    public long count() {
        return count;
    }

    /**
     * Returns a report with one line for each of the first 1,000 entries, followed by the number of remaining entries.
     *
     * @param file the file name that prefixes each line
     */
    public List<String> lines(Path file) {
        List<String> lines = new ArrayList<>();
        told.forEach(entry -> lines.add(file + ": " + entry));
        if (count > told.size()) {
            lines.add(file + ": and " + (count - told.size()) + " more");
        }
        return lines;
    }
}
