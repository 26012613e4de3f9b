package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the log knows without a read of the disk: its newest entries, and the term of every entry. JRaft forgets an entry once it is
 * applied, which is often before the slower follower has been sent it. Thread-safe.
 */
final class LogMemory {

    static final int BYTES_MAX = 2 << 20;

    /** The objects around an entry's data, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 256;

    private final NavigableMap<Long, LogEntry> newest = new TreeMap<>();
    private long bytes;

    /** Each term, by the index of its first entry. */
    private final NavigableMap<Long, Long> terms = new TreeMap<>();

    /** Adds the terms of a log that was just opened, by the index of their first entries. */
    synchronized void opened(Map<Long, Long> storedTerms) {
        terms.putAll(storedTerms);
    }

    /** Adds consecutive entries, which replace all from their first index on. */
    synchronized void appended(long firstIndex, List<LogEntry> entries) {
        dropFrom(firstIndex);
        long index = firstIndex;
        for (LogEntry entry : entries) {
            if (term(index) != entry.getId().getTerm()) {
                terms.put(index, entry.getId().getTerm());
            }
            newest.put(index++, entry);
            bytes += size(entry);
        }
        while (bytes > BYTES_MAX && newest.size() > 1) {
            bytes -= size(newest.pollFirstEntry().getValue());
        }
    }

    /** Forgets this entry and all later ones. */
    synchronized void dropFrom(long index) {
        while (!newest.isEmpty() && newest.lastKey() >= index) {
            bytes -= size(newest.pollLastEntry().getValue());
        }
        terms.tailMap(index, true).clear();
    }

    /** Forgets the entries before this one. */
    synchronized void logBeginsAt(long index) {
        while (!newest.isEmpty() && newest.firstKey() < index) {
            bytes -= size(newest.pollFirstEntry().getValue());
        }
        Long first = terms.floorKey(index);
        if (first != null) {
            terms.headMap(first).clear();
        }
    }

    synchronized @Nullable LogEntry entry(long index) {
        return newest.get(index);
    }

    /** Returns the term of an entry that is in the log. */
    synchronized long term(long index) {
        Map.Entry<Long, Long> term = terms.floorEntry(index);
        return term == null ? 0 : term.getValue();
    }

    private static int size(LogEntry entry) {
        ByteBuffer data = entry.getData();
        return ENTRY_OVERHEAD_BYTES + (data == null ? 0 : data.capacity());
    }
}
