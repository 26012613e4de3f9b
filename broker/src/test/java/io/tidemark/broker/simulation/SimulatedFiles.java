package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.JournalFile;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The plug-in's view of a store's files, from one start of the broker on. */
final class SimulatedFiles implements StoreFiles {
    private final Store store;
    private final Store atStart;
    private final SavedFile offsetFile;
    private final SavedFile delayFile;

    /** A file whose content is an immutable object. */
    private static final class Saved<T> implements SavedFile {
        private final Supplier<@Nullable T> file;
        private final ToLongFunction<T> digest;
        private final long loadedDigest;
        private final long backupDigest;
        private @Nullable T polled;

        Saved(Supplier<@Nullable T> file, @Nullable T backup, ToLongFunction<T> digest) {
            this.file = file;
            this.digest = digest;
            this.polled = file.get();
            this.loadedDigest = digest(polled);
            this.backupDigest = digest(backup);
        }

        private long digest(@Nullable T content) {
            return content == null ? MISSING : digest.applyAsLong(content);
        }

        @Override
        public long loadedDigest() {
            return loadedDigest;
        }

        @Override
        public long backupDigest() {
            return backupDigest;
        }

        @Override
        public long changeTime() {
            return System.identityHashCode(file.get());
        }

        @Override
        public long pollSaved() {
            boolean saved = !Objects.equals(polled, file.get());
            polled = file.get();
            return saved ? digest(polled) : MISSING;
        }
    }

    SimulatedFiles(Store store, Setup setup) {
        boolean ignoresOffsets = setup.bug() == Setup.Bug.REPLACED_FILE_IGNORED;
        boolean ignoresDelays = setup.bug() == Setup.Bug.REPLACED_DELAY_FILE_IGNORED;
        this.store = store;
        this.atStart = store.copy();
        this.offsetFile = new Saved<Tables>(() -> store.file, store.backup, file -> ignoresOffsets ? 1 : file.digest());
        this.delayFile =
                new Saved<Delays>(() -> store.delayFile, store.delayBackup, file -> ignoresDelays ? 1 : 1 + file.own());
    }

    @Override
    public boolean hasOffsetFile() {
        return true;
    }

    @Override
    public SavedFile offsetFile() {
        return offsetFile;
    }

    @Override
    public SavedFile delayFile() {
        return delayFile;
    }

    @Override
    public long savedDeliveries() {
        return store.loadDelays().own();
    }

    @Override
    public JournalFile standbyFile() {
        return store.standbyFile;
    }

    @Override
    public String record() {
        return atStart.record;
    }

    @Override
    public boolean recordFollowsBackup() {
        // A save may rename the file to its backup, which keeps the time.
        return atStart.failedStarts < 2;
    }

    @Override
    public boolean hasUnrecordedStart() {
        return atStart.startedWithoutJar;
    }

    @Override
    public boolean isLocked() {
        return true;
    }

    @Override
    public boolean recordFollowsLastStart() {
        return atStart.recordFollowsLastStart;
    }

    @Override
    public void writeRecord(String text) {
        store.record = text;
        store.startedWithoutJar = false;
        store.failedStarts = 0;
        store.recordFollowsLastStart = true;
    }
}
