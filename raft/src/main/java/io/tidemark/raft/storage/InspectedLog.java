package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the log open between {@link StorageInspection} and JRaft's start, so that a start opens and verifies it once.
 * RocksDB's lock prevents any other use in between. Thread-safe.
 */
public final class InspectedLog implements AutoCloseable {
    /** An open log and the results of its verification. */
    record Verified(RocksLog log, VerifiedLog.Extent extent, List<ConfigurationEntry> configurations, LogTail tail) {}

    private @Nullable Verified kept;

    synchronized void keep(Verified verified) {
        close();
        kept = verified;
    }

    /** Returns the log, which the caller must close, or null if none is kept. */
    synchronized @Nullable Verified take() {
        Verified taken = kept;
        kept = null;
        return taken;
    }

    /** Closes the log, unless it was taken. */
    @Override
    public void close() {
        Verified left = take();
        if (left != null) {
            left.log().close();
        }
    }
}
