package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The plug-in's record of what the broker has saved in this store. It shows whether the offsets that the broker loaded are
 * those that a crash or a stop left behind, or whether an operator or a run without the plug-in has changed them.
 *
 * <p>A table is <i>trusted</i> while its {@link TableMark} names this store's {@link #id}. Drawing a new id therefore withdraws
 * the trust from every copy of the table, saved or not. Thread-safe; the methods that write wait for the disk.
 */
public final class StoreRecord {
    private static final List<String> FIELDS =
            Arrays.asList("id", "saves", "mark", "file", "backup", "delayFile", "delayBackup", "deleted");
    private static final Pattern TEXT = Pattern.compile(FIELDS.stream()
            .map(field -> " " + field + "=([0-9]{1,18})")
            .collect(Collectors.joining("", "version=1", "")));

    /** Follows the fields while {@link #ranUnmerged}. Earlier releases ignore it. */
    private static final String UNMERGED = " unmerged=1";
    /** Is recorded in place of a digest, and equals none. */
    private static final long NO_DIGEST = 999_999_999_999_999_999L;
    /** The start of the record of a plug-in without lineages, whose only content is its file time. */
    private static final String UNVERSIONED = "The Tidemark plug-in compares";

    /** Where the table that the broker loaded came from. */
    public enum Source {
        /** This broker saved it while it ran with the plug-in, or it is missing. */
        RECORDED,
        /** This broker saved it while it ran with a plug-in that has no lineages. */
        UNVERSIONED,
        UNKNOWN
    }

    private final StoreFiles files;
    private final LongSupplier newId;
    private final PluginLog logger;
    private final Source source;
    private boolean onlyDelaysReplaced;
    private boolean edited;

    /** Whether the delay file was replaced, and Tidemark may still have the offsets from before. */
    private volatile boolean doubtsDelays;

    private volatile long topicDeletedPosition;
    private volatile boolean ranUnmerged;

    private volatile long id;
    /** The number of times that the broker has saved its offsets or has stopped, as far as the record on disk shows. */
    private volatile long saves;
    /** The value of {@link #saves} at the start; the maximum once this process has written to Tidemark. */
    private volatile long savesAtStart;
    /** A mark that the saved table has reached. Used only without an offset file. */
    private volatile long savedMark;

    private final Saves offsetFile;
    private final Saves delayFile;
    /** The record on disk; empty before this process has written it. */
    private String written = "";

    private volatile boolean failing;

    /** The digests of the last two saves of a file. */
    private static final class Saves {
        final SavedFile file;
        long last;
        long previous;

        Saves(SavedFile file) {
            this.file = file;
        }

        void set(long newLast, long newPrevious) {
            last = newLast;
            previous = newPrevious;
        }

        /** RocketMQ loads the backup if the file is missing, as it can be after a crash during a save. */
        boolean includeLoaded() {
            if (file.loadedDigest() != SavedFile.MISSING) {
                return file.loadedDigest() == last;
            }
            long backup = file.backupDigest();
            return backup == SavedFile.MISSING || backup == last || backup == previous;
        }

        /** The next save of a missing file keeps the backup, so that backup must remain the previous save. */
        void forgetIfLost() {
            if (file.loadedDigest() == SavedFile.MISSING && file.backupDigest() != SavedFile.MISSING) {
                set(file.backupDigest(), last);
            }
        }

        void adoptLoaded() {
            set(file.loadedDigest(), file.backupDigest());
        }
    }

    /** @param loadedMark the mark of the table that the broker loaded */
    public StoreRecord(StoreFiles files, LongSupplier newId, long loadedMark, long logEnd, PluginLog logger) {
        this.files = files;
        this.newId = newId;
        this.logger = logger;
        this.offsetFile = new Saves(files.offsetFile());
        this.delayFile = new Saves(files.delayFile());
        Matcher record = TEXT.matcher(files.record());
        if (record.lookingAt()) {
            id = Long.parseLong(record.group(1));
            saves = Long.parseLong(record.group(2));
            savedMark = Long.parseLong(record.group(3));
            offsetFile.set(Long.parseLong(record.group(4)), Long.parseLong(record.group(5)));
            delayFile.set(Long.parseLong(record.group(6)), Long.parseLong(record.group(7)));
            doubtsDelays = !delayFile.includeLoaded();
            onlyDelaysReplaced = doubtsDelays && offsetFile.includeLoaded();
            topicDeletedPosition = Math.min(Long.parseLong(record.group(8)), logEnd);
            boolean saved = offsetFile.includeLoaded() && !doubtsDelays && loadedMark >= savedMark;
            edited = !saved;
            source = saved ? Source.RECORDED : Source.UNKNOWN;
        } else {
            boolean unversioned = files.record().startsWith(UNVERSIONED) && files.recordFollowsLastStart();
            source = unversioned ? Source.UNVERSIONED : Source.UNKNOWN;
        }
        if (source != Source.RECORDED) {
            disown();
            offsetFile.adoptLoaded();
            delayFile.adoptLoaded();
        }
        offsetFile.forgetIfLost();
        delayFile.forgetIfLost();
        savesAtStart = saves;
        ranUnmerged = files.record().contains(UNMERGED) || !files.recordFollowsLastStart();
    }

    /** Whether the broker may have been master since it last published a merge, so that its log's tail may differ from its slaves'. */
    public boolean ranUnmerged() {
        return ranUnmerged;
    }

    /** Reports that the broker is master, and has not merged yet. Does not wait for the disk. */
    public void setUnmerged() {
        ranUnmerged = true;
    }

    /** Reports that Tidemark has the result of the merge, and a checkpoint of this master's log. */
    public void setMerged() {
        ranUnmerged = false;
    }

    /** Whether the files have changed since this broker last saved them with the plug-in. */
    public boolean isEdited() {
        return edited;
    }

    /** Whether the last attempt to write the record has failed. */
    public boolean isFailing() {
        return failing;
    }

    public Source source() {
        return source;
    }

    /** Whether the delay file was replaced on its own. A start that fails rewrites both files. */
    public boolean hasOnlyDelaysReplaced() {
        return onlyDelaysReplaced;
    }

    public long id() {
        return id;
    }

    public long saves() {
        return saves;
    }

    /** Withdraws the trust from the broker's table. */
    public void disown() {
        id = newId.getAsLong();
        savedMark = 0;
    }

    /** Reports that Tidemark's delay offsets follow from this broker's, or that a master's have replaced this broker's. */
    public void trustDelays() {
        doubtsDelays = false;
    }

    /** Returns the end of the log when a topic was last deleted. Offsets mean something else on a log that ends earlier. */
    public long topicDeletedPosition() {
        return topicDeletedPosition;
    }

    public synchronized void recordTopicDeleted(long logPosition) {
        topicDeletedPosition = logPosition;
        try {
            write(saves);
        } catch (IOException e) {
            report(e);
        }
    }

    /** Whether Tidemark knows of a save that this store lacks. The store, with its record, is then an older copy. */
    public boolean isOlderThan(Lineage lineage) {
        return lineage.store == id && lineage.saves > savesAtStart;
    }

    /** Records that a master that has merged has saved a table with this mark, or will do so as it stops. */
    public synchronized void recordSave(long mark) {
        savesAtStart = Long.MAX_VALUE;
        savedMark = files.hasOffsetFile() ? 0 : mark;
        try {
            write(saves + 1);
        } catch (IOException e) {
            report(e);
        }
    }

    /**
     * Brings the record on disk up to date, and returns whether the broker has saved its offsets since the last call. Must
     * not be called while a starting broker may still fail to lock its store.
     *
     * @param beforeRecording runs before a save is recorded, and may still {@link #disown} the saved table
     */
    public synchronized boolean update(Runnable beforeRecording) {
        try {
            long saved = files.offsetFile().pollSaved();
            if (saved != SavedFile.MISSING) {
                beforeRecording.run();
                offsetFile.set(saved, offsetFile.last);
            }
            long savedDelays = files.delayFile().pollSaved();
            if (savedDelays != SavedFile.MISSING) {
                delayFile.set(savedDelays, delayFile.last);
            }
            write(saved == SavedFile.MISSING ? saves : saves + 1);
            failing = false;
            return saved != SavedFile.MISSING;
        } catch (IOException e) {
            report(e);
            return false;
        }
    }

    private void report(IOException e) {
        if (!failing) {
            failing = true;
            logger.error("cannot record the broker's saved offsets; after a crash it will keep its own offsets", e);
        }
    }

    private void write(long newSaves) throws IOException {
        long[] numbers = {
            id,
            newSaves,
            savedMark,
            offsetFile.last,
            offsetFile.previous,
            doubtsDelays ? NO_DIGEST : delayFile.last,
            doubtsDelays ? NO_DIGEST : delayFile.previous,
            topicDeletedPosition
        };
        StringBuilder text = new StringBuilder("version=1");
        for (int i = 0; i < numbers.length; i++) {
            text.append(' ').append(FIELDS.get(i)).append('=').append(numbers[i]);
        }
        text.append(ranUnmerged ? UNMERGED : "");
        if (!written.contentEquals(text)) {
            files.writeRecord(text.toString());
            written = text.toString();
            saves = newSaves;
        }
    }
}
