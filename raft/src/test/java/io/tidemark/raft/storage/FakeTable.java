package io.tidemark.raft.storage;

import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A table whose state a test sets. Its file has only its index. */
final class FakeTable implements CurrentTable {

    volatile long index;
    volatile boolean replayed = true;
    volatile boolean quickToReplay;
    volatile long membersIndex;

    @Override
    public long index() {
        return index;
    }

    @Override
    public boolean isReplayed() {
        return replayed;
    }

    @Override
    public boolean isQuickToReplay() {
        return quickToReplay;
    }

    @Override
    public long membersIndex() {
        return membersIndex;
    }

    @Override
    public Written writeTo(Path file) throws IOException {
        Files.writeString(file, "table at " + index);
        return new Written(new SnapshotFile(file, Files.size(file), 0), TableSummary.EMPTY);
    }

    @Override
    public void prepareStartFrom(TableSummary state, Runnable ready) {
        ready.run();
    }
}
