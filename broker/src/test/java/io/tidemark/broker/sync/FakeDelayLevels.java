package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.SavedFile;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Delay levels that never deliver by themselves, and have no file. */
final class FakeDelayLevels implements DelayLevels, SavedFile {
    final Map<Integer, Long> table = new ConcurrentHashMap<>();
    final AtomicBoolean starts = new AtomicBoolean();
    volatile boolean held;

    @Override
    public Map<Integer, Long> offsets() {
        return table;
    }

    @Override
    public boolean pollStart() {
        return starts.getAndSet(false);
    }

    @Override
    public boolean hold() {
        held = true;
        return true;
    }

    @Override
    public void release(Map<Integer, Long> offsets) {
        offsets.forEach((level, offset) -> table.merge(level, offset, Math::max));
        held = false;
    }

    @Override
    public long loadedDigest() {
        return MISSING;
    }

    @Override
    public long backupDigest() {
        return MISSING;
    }

    @Override
    public long changeTime() {
        return 0;
    }

    @Override
    public long pollSaved() {
        return MISSING;
    }
}
