package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The plug-in's record of what the broker has saved in this store. It shows whether the offsets that the broker loaded are
 * those that a crash or a stop left behind, or whether an operator or a run without the plug-in has changed them.
 *
 * <p>A table is <i>trusted</i> while its {@link TableMark} names this store's {@link #id}. Drawing a new id therefore withdraws
 * the trust from every copy of the table, saved or not.
 *
 * <p>A save of the offsets is {@linkplain #announce announced} before it begins, so the file is recognized whenever the process
 * dies. A delay file is recognized by its offsets, which only an operator lowers. Thread-safe; the methods that write wait for the disk.
 */
public final class StoreRecord {
    /*
     * tidemark.started is version=1 id=N saves=N mark=N file=N backup=N delayFile=N delayBackup=N deleted=N, followed by the optional
     * fields below and padded to 256 bytes. deleted is the end of the log when a topic was last deleted; no earlier checkpoint is
     * published. After a replaced delay file, its digests match no file until Tidemark has the new offsets. The plug-in forces the record
     * and each saved file to disk.
     *
     * - next, the digest of the rows that the broker is saving, recorded before it writes them: A loaded table with that digest is the
     *   broker's own, whenever the process died
     * - changed, the offset file's inode change time before that save: The previous save counts only while it is untouched. Otherwise it
     *   was put back
     * - delivered, the sum of the delay file's offsets: An unrecorded delay file is the broker's own unless its sum is lower
     * - unmerged=1, from the start of a master's term until it has published its merge: No checkpoint covers what this master stored
     *   meanwhile, and its slave may have other messages at those offsets. The next merge therefore takes a slave's commits only up to the
     *   last checkpoint
     * - slave=1, from the start of a slave's term until the broker has published a merge: Likewise, because the log's tail may come from
     *   another master
     *
     * A second line of 256 bytes is lock=N written=MILLIS. RocketMQ writes the file lock at every start, so its time names that start, and
     * the plug-in records the name within 10 ms. Another name shows a start without the jar. It counts only if the record's own file time
     * is still written, because a plain copy of the store changes all times.
     */

    private static final Pattern TEXT = Pattern.compile("version=1( [a-zA-Z]+=[0-9]{1,18}){8,}");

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
    public final Source source;
    private boolean delaysReplaced;
    private boolean edited;

    /** Whether the delay file was replaced, and Tidemark may still have the offsets from before. */
    private volatile boolean doubtsDelays;

    private volatile long topicDeletedPosition;

    /** The value of {@link #topicDeletedPosition} at the start. The record does not name the topics. */
    private long deletedBeforeStart;

    private volatile DeletedTopics deletedSinceStart = DeletedTopics.NONE;
    private volatile boolean ranUnmerged;
    private volatile boolean wasSlave;

    private volatile long id;
    /** The number of times that the broker has saved its offsets or has stopped. It grows only after the attempt to record that. */
    private volatile long saves;
    /** The value of {@link #saves} at the start; the maximum once this process has written to Tidemark. */
    private volatile long savesAtStart;
    /** A mark that the saved table has reached. Used only without an offset file. */
    private volatile long savedMark;

    private final Saves offsetFile;
    private final Saves delayFile;
    /** The {@linkplain #digest digest} of a table whose save has begun and is not known to have ended, or 0. */
    private long next;

    /** The offset file's {@linkplain SavedFile#changeTime change time} before that save. */
    private long changeTime;

    /** The {@linkplain StoreFiles#savedDeliveries sum} of the delay file's offsets, or -1 if it must be read again. */
    private long deliveries = -1;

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

    /** @param loaded the table that the broker loaded */
    public StoreRecord(
            StoreFiles files,
            LongSupplier newId,
            Map<String, ? extends Map<Integer, Long>> loaded,
            long logEnd,
            PluginLog logger) {
        this.files = files;
        this.newId = newId;
        this.logger = logger;
        this.offsetFile = new Saves(files.offsetFile());
        this.delayFile = new Saves(files.delayFile());
        Map<String, Long> fields = parse(files.record());
        ToLongFunction<String> field = name -> fields.getOrDefault(name, 0L);
        if (fields.isEmpty()) {
            boolean unversioned = files.record().startsWith(UNVERSIONED) && files.recordFollowsLastStart();
            source = unversioned ? Source.UNVERSIONED : Source.UNKNOWN;
            if (!files.record().isEmpty() && !files.record().startsWith(UNVERSIONED)) {
                logger.warn("tidemark.started is corrupt, so this start treats the offset files as replaced."
                        + " The plug-in writes it again; check the disk of the broker's store");
            }
        } else {
            id = field.applyAsLong("id");
            boolean isAnnounced = fields.containsKey("next") && field.applyAsLong("next") == digest(loaded);
            saves = field.applyAsLong("saves") + (isAnnounced ? 1 : 0);
            savedMark = field.applyAsLong("mark");
            offsetFile.set(field.applyAsLong("file"), field.applyAsLong("backup"));
            delayFile.set(field.applyAsLong("delayFile"), field.applyAsLong("delayBackup"));
            topicDeletedPosition = Math.min(field.applyAsLong("deleted"), logEnd);
            deletedBeforeStart = topicDeletedPosition;
            if (isAnnounced) {
                offsetFile.adoptLoaded();
            }
            boolean savedOffsets = isAnnounced || isLastRecordedFile(fields.get("changed"));
            doubtsDelays = !recognizesDelays(fields.getOrDefault("delivered", Long.MAX_VALUE));
            delaysReplaced = doubtsDelays && (savedOffsets || files.savedDeliveries() > 0);
            edited = !savedOffsets
                    || files.hasUnrecordedStart()
                    || doubtsDelays
                    || MarkRow.get(loaded.get(TableMark.ROW), MarkRow.MARK) < savedMark;
            source = edited ? Source.UNKNOWN : Source.RECORDED;
        }
        if (source != Source.RECORDED) {
            distrustTable();
            offsetFile.adoptLoaded();
            delayFile.adoptLoaded();
        }
        if (edited && !doubtsDelays && !loaded.isEmpty()) {
            // The table records the edit only with its next save. A start before that must find it again.
            offsetFile.last = NO_DIGEST;
        }
        offsetFile.forgetIfLost();
        delayFile.forgetIfLost();
        savesAtStart = saves;
        wasSlave = fields.containsKey("slave");
        ranUnmerged = fields.containsKey("unmerged") || !files.recordFollowsLastStart();
    }

    /** Returns a record's numbers by name, or none if the text is no record of version 1. */
    private static Map<String, Long> parse(String text) {
        Map<String, Long> fields = new HashMap<>();
        Matcher record = TEXT.matcher(text);
        for (StringTokenizer words = new StringTokenizer(record.lookingAt() ? record.group() : "", " =");
                words.hasMoreTokens(); ) {
            fields.put(words.nextToken(), Long.valueOf(words.nextToken()));
        }
        return fields;
    }

    /** The last recorded file counts only if no save has replaced it since. Otherwise it was put back. */
    private boolean isLastRecordedFile(@Nullable Long changed) {
        SavedFile file = files.offsetFile();
        return offsetFile.includeLoaded()
                && (file.loadedDigest() == SavedFile.MISSING
                        || (changed == null ? !hasUnannouncedSave() : file.changeTime() == changed));
    }

    /** A start that fails saves without the plug-in, which shows in the backup. A power cut can only leave an older one. */
    private boolean hasUnannouncedSave() {
        long backup = files.offsetFile().backupDigest();
        return backup != SavedFile.MISSING
                && backup != offsetFile.previous
                && (backup == offsetFile.last || !files.recordFollowsBackup());
    }

    private boolean recognizesDelays(long delivered) {
        if (!delayFile.includeLoaded() && files.recordFollowsLastStart() && files.savedDeliveries() >= delivered) {
            delayFile.adoptLoaded();
        }
        return delayFile.includeLoaded();
    }

    /** Returns a number above 0 for a table's content. It leaves out the names that RocketMQ 4 may save in a lossy charset. */
    private static long digest(Map<String, ? extends Map<Integer, Long>> rows) {
        long[] sum = {0};
        rows.forEach((name, positions) -> {
            if (isAscii(name)) {
                long row = mix(name.hashCode());
                positions.forEach((queueId, offset) -> sum[0] += mix(mix(row + queueId) + offset));
            }
        });
        return 1 + (sum[0] >>> Integer.SIZE);
    }

    /** A stream for each row would double the cost of the digest. */
    private static boolean isAscii(String name) {
        int bits = 0;
        for (int i = 0; i < name.length(); i++) {
            bits |= name.charAt(i);
        }
        return bits < 0x80;
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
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
        wasSlave = false;
    }

    public void setSlave() {
        wasSlave = true;
    }

    /** Whether this store's broker has published a lineage, and has not replicated from another master since. */
    public boolean hasTailOf(Lineage lineage) {
        return lineage.store == id && !wasSlave;
    }

    /** Whether the files have changed, or have been used without the plug-in, since this broker last saved them with the plug-in. */
    public boolean isEdited() {
        return edited;
    }

    /** Whether the last attempt to write the record has failed. */
    public boolean isFailing() {
        return failing;
    }

    /** Whether an operator has replaced the delay file. A start that fails empties the offset file, and may empty this one too. */
    public boolean hasDelaysReplaced() {
        return delaysReplaced;
    }

    public long id() {
        return id;
    }

    public long saves() {
        return saves;
    }

    /** Withdraws the trust from the broker's table. */
    public void distrustTable() {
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

    /** Returns the deletions of earlier processes, unless this store has published them in a lineage that is proven up to a position. */
    public DeletedTopics unpublishedDeletions(Lineage lineage, long provenPosition) {
        boolean isPublished = lineage.store == id
                && provenPosition > deletedBeforeStart
                && lineage.topicDeletedPosition >= deletedBeforeStart;
        return isPublished ? DeletedTopics.NONE : DeletedTopics.anyUpTo(deletedBeforeStart);
    }

    public DeletedTopics deletedSinceStart() {
        return deletedSinceStart;
    }

    public synchronized void recordTopicDeleted(String topic, long logPosition) {
        deletedSinceStart = deletedSinceStart.with(topic, logPosition);
        topicDeletedPosition = logPosition;
        write(saves);
    }

    /** Whether Tidemark knows of a save that this store lacks. The store, with its record, is then an older copy. */
    public boolean isOlderThan(Lineage lineage) {
        return lineage.store == id && lineage.saves > savesAtStart;
    }

    /** Records that a master that has merged has saved a table with this mark, or will do so as it stops. */
    public synchronized void recordSave(long mark) {
        savesAtStart = Long.MAX_VALUE;
        savedMark = files.hasOffsetFile() ? 0 : mark;
        // A copy of the store counts a save that has ended, even before this process has noticed it.
        write(poll() + 1);
    }

    /** Records the rows that the broker is about to save. No other save of the offsets may be in progress. */
    public synchronized void announce(Map<String, ? extends Map<Integer, Long>> rows) {
        long count = poll();
        next = digest(rows);
        changeTime = files.offsetFile().changeTime();
        write(count);
    }

    /** Records the saves that have ended. Must not be called while a starting broker may still fail to lock its store. */
    public synchronized void update() {
        write(poll());
    }

    /** Returns the new number of saves. */
    private long poll() {
        long count = saves;
        try {
            long saved = files.offsetFile().pollSaved();
            if (saved != SavedFile.MISSING) {
                offsetFile.set(saved, offsetFile.last);
                next = 0;
                count++;
            }
            long savedDelays = files.delayFile().pollSaved();
            if (savedDelays != SavedFile.MISSING) {
                delayFile.set(savedDelays, delayFile.last);
            }
            deliveries = savedDelays != SavedFile.MISSING || deliveries < 0 ? files.savedDeliveries() : deliveries;
        } catch (IOException e) {
            report(e);
        }
        return count;
    }

    private void report(IOException e) {
        if (!failing) {
            failing = true;
            logger.error("cannot record the broker's saved offsets; after a restart it will keep its own offsets", e);
        }
    }

    /** Earlier releases ignore the fields after {@code deleted} that they do not know. */
    private void write(long newSaves) {
        String text = "version=1 id=" + id + " saves=" + newSaves + " mark=" + savedMark
                + " file=" + offsetFile.last + " backup=" + offsetFile.previous
                + " delayFile=" + (doubtsDelays ? NO_DIGEST : delayFile.last)
                + " delayBackup=" + (doubtsDelays ? NO_DIGEST : delayFile.previous)
                + " deleted=" + topicDeletedPosition
                + (ranUnmerged ? " unmerged=1" : "") + (wasSlave ? " slave=1" : "")
                + (doubtsDelays || deliveries < 0 ? "" : " delivered=" + deliveries)
                + (next == 0 ? "" : " next=" + next + " changed=" + changeTime);
        try {
            if (!written.equals(text)) {
                files.writeRecord(text);
                written = text;
                failing = false;
            }
        } catch (IOException e) {
            report(e);
        }
        // If the write has failed, the count in Tidemark will show that the record is outdated.
        saves = newSaves;
    }
}
