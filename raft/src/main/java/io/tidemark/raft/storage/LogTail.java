package io.tidemark.raft.storage;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The stored bytes of the entries after the newest snapshot, kept from the log's verification so that the replay need not
 * read them again. Each entry is returned once, so the replay frees the memory. Thread-safe.
 */
final class LogTail {
    /** An array's header and the reference to it, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 24;

    private static final long BYTES_MAX = 32 << 20;

    private final long firstIndex;

    /** Consecutive entries from {@link #firstIndex} on; null once taken or dropped. */
    private final ArrayList<byte @Nullable []> entries = new ArrayList<>();

    private long bytesLeft;

    LogTail(long firstIndex, long bytesMax) {
        this.firstIndex = firstIndex;
        this.bytesLeft = bytesMax;
    }

    /** Returns an empty tail that may grow to 32 MiB, or to a sixteenth of the heap if that is less. */
    static LogTail after(long snapshotIndex) {
        return new LogTail(
                snapshotIndex + 1, Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / 16));
    }

    /** Returns a tail that keeps nothing. */
    static LogTail none() {
        return new LogTail(1, 0);
    }

    /** Keeps an entry, if it is the next one and fits. */
    synchronized void offer(long index, byte[] stored) {
        int bytes = stored.length + ENTRY_OVERHEAD_BYTES;
        if (index == firstIndex + entries.size() && bytes <= bytesLeft) {
            entries.add(stored);
            bytesLeft -= bytes;
        }
    }

    /** Removes and returns an entry, or returns null if it is not kept. */
    synchronized byte @Nullable [] take(long index) {
        long at = index - firstIndex;
        return at >= 0 && at < entries.size() ? entries.set((int) at, null) : null;
    }

    /** Drops this entry and all later ones. Call before the log replaces or removes them. */
    synchronized void dropFrom(long index) {
        if (index < firstIndex + entries.size()) {
            entries.subList((int) Math.max(0, index - firstIndex), entries.size())
                    .clear();
            entries.trimToSize();
        }
    }

    /** Drops all entries if the log now begins after the first one, because a newer snapshot has replaced the replay. */
    void logBeginsAt(long index) {
        if (index > firstIndex) {
            dropFrom(firstIndex);
        }
    }
}
