package io.tidemark.broker.sync;

import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The plug-in's record of what the broker has saved in this store. It shows whether the table that the broker loaded is the
 * one that a crash or a stop left behind, or whether an operator or a run without the plug-in has changed it.
 *
 * <p>A table is <i>trusted</i> while its {@link TableMark} names this store's {@link #id}. Drawing a new id therefore withdraws
 * the trust from every copy of the table, saved or not. Only the thread {@code tidemark-sync} may write the record.
 */
final class StoreRecord {
    private static final String NUMBER = "=([0-9]{1,18})";
    private static final Pattern TEXT = Pattern.compile(
            "version=1 id" + NUMBER + " saves" + NUMBER + " mark" + NUMBER + " file" + NUMBER + " backup" + NUMBER);
    /** The start of the record of a plug-in without lineages, whose only content is its file time. */
    private static final String UNVERSIONED = "The Tidemark plug-in compares";

    /** Where the table that the broker loaded came from. */
    enum Source {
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

    private volatile long id;
    /** The number of times that the broker has saved its offsets or has stopped, as far as the record on disk shows. */
    private volatile long saves;
    /** The value of {@link #saves} at the start; the maximum once this process has written to Tidemark. */
    private volatile long savesAtStart;
    /** A mark that the saved table has reached. Used only without an offset file. */
    private volatile long savedMark;

    private long digest;
    private long backupDigest;
    /** The record on disk; "" before this process has written it. */
    private String written = "";

    private boolean failing;

    /** @param loadedMark the mark of the table that the broker loaded */
    StoreRecord(StoreFiles files, LongSupplier newId, long loadedMark, PluginLog logger) {
        this.files = files;
        this.newId = newId;
        this.logger = logger;
        Matcher record = TEXT.matcher(files.record());
        if (record.lookingAt()) {
            id = Long.parseLong(record.group(1));
            saves = Long.parseLong(record.group(2));
            savedMark = Long.parseLong(record.group(3));
            digest = Long.parseLong(record.group(4));
            backupDigest = Long.parseLong(record.group(5));
            source = loadedWhatWasSaved(loadedMark) ? Source.RECORDED : Source.UNKNOWN;
        } else {
            boolean unversioned = files.record().startsWith(UNVERSIONED) && files.recordFollowsLastStart();
            source = unversioned ? Source.UNVERSIONED : Source.UNKNOWN;
        }
        if (source != Source.RECORDED) {
            disown();
            digest = files.loadedDigest();
            backupDigest = files.backupDigest();
        }
        savesAtStart = saves;
    }

    /** RocketMQ loads the backup if the file is missing, as it can be after a crash during a save. */
    private boolean loadedWhatWasSaved(long loadedMark) {
        if (files.loadedDigest() != StoreFiles.MISSING) {
            return files.loadedDigest() == digest && loadedMark >= savedMark;
        }
        long backup = files.backupDigest();
        return backup == StoreFiles.MISSING || backup == digest || backup == backupDigest;
    }

    Source source() {
        return source;
    }

    /** Whether the broker loaded an offset file that it had not saved itself. */
    boolean loadedUnknownFile() {
        return source == Source.UNKNOWN && files.hasOffsetFile() && files.loadedDigest() != StoreFiles.MISSING;
    }

    long id() {
        return id;
    }

    long saves() {
        return saves;
    }

    /** Withdraws the trust from the broker's table. */
    void disown() {
        id = newId.getAsLong();
        savedMark = 0;
    }

    /** Whether Tidemark knows of a save that this store lacks. The store, with its record, is then an older copy. */
    boolean isOlderThan(Lineage lineage) {
        return lineage.store == id && lineage.saves > savesAtStart;
    }

    /** Records that a master that has merged has saved a table with this mark, or will do so as it stops. */
    void recordSave(long mark) {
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
    boolean update(Runnable beforeRecording) {
        try {
            long saved = files.pollSaved();
            if (saved != StoreFiles.MISSING) {
                beforeRecording.run();
                backupDigest = digest;
                digest = saved;
            }
            write(saved == StoreFiles.MISSING ? saves : saves + 1);
            failing = false;
            return saved != StoreFiles.MISSING;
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
        String text = "version=1 id=" + id + " saves=" + newSaves + " mark=" + savedMark + " file=" + digest
                + " backup=" + backupDigest;
        if (!text.equals(written)) {
            files.writeRecord(text);
            written = text;
            saves = newSaves;
        }
    }
}
