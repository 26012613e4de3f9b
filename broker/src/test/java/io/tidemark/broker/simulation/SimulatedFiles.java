package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.StoreFiles;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The plug-in's view of a store's files, from one start of the broker on. */
final class SimulatedFiles implements StoreFiles {
    private final Store store;
    private final boolean ignoresContent;
    private final Store atStart;
    private @Nullable Tables polled;

    SimulatedFiles(Store store, Setup setup) {
        this.store = store;
        this.ignoresContent = setup.bug() == Setup.Bug.REPLACED_FILE_IGNORED;
        this.atStart = store.copy();
        this.polled = store.file;
    }

    private long digest(@Nullable Tables file) {
        return file == null ? MISSING : ignoresContent ? 1 : file.digest();
    }

    @Override
    public boolean hasOffsetFile() {
        return true;
    }

    @Override
    public long loadedDigest() {
        return digest(atStart.file);
    }

    @Override
    public long backupDigest() {
        return digest(atStart.backup);
    }

    @Override
    public long pollSaved() {
        boolean saved = !Objects.equals(polled, store.file);
        polled = store.file;
        return saved ? digest(polled) : MISSING;
    }

    @Override
    public String record() {
        return atStart.record;
    }

    @Override
    public boolean recordFollowsLastStart() {
        return atStart.recordFollowsLastStart;
    }

    @Override
    public void writeRecord(String text) {
        store.record = text;
        store.recordFollowsLastStart = true;
    }
}
