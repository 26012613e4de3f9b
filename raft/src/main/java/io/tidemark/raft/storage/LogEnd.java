package io.tidemark.raft.storage;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects a Raft log that has lost its tail. Tracks the last fsynced entry, and <em>records</em> it from time to time
 * in a separate file, which may be on another disk. A log that ends before the record has lost entries that this node
 * acknowledged, so the node must not vote.
 *
 * <p>Thread-safe: the log thread advances the end, and the snapshot thread records it.
 *
 * <h2>Why the check is correct</h2>
 *
 * <p>The record may lag behind the log, but is never ahead of it.
 *
 * <ul>
 *   <li>The record comes from what the log has fsynced, never from the applied index or a snapshot's index. A leader
 *       can apply an entry that a majority of <em>other</em> nodes has stored before its own disk has it.
 *   <li>The record is written at every snapshot, at shutdown, and for the first entry of an empty log. So an empty log
 *       with a record of 0 never acknowledged an entry, and an empty log with any other record was lost.
 *   <li>The log can legitimately shrink: a new leader overwrites a suffix, or an installed snapshot replaces a
 *       diverging log. The record is then lowered durably <em>before</em> the log changes. A crash in between leaves
 *       the record too low, which is harmless. If the record cannot be lowered, the log is unchanged and the node
 *       halts.
 *   <li>Dropping a prefix after a snapshot does not move the end, unless an installed snapshot is ahead of the log. The
 *       log is then empty, its first index is the snapshot's index plus one, and its end counts as first - 1. Entries
 *       before the first index are not part of the log, even if they are still on disk. Startup checks that the
 *       snapshot exists.
 *   <li>The term distinguishes this node's log from an older copy or another node's log. If the recorded entry is still
 *       in the log, it must have the recorded term, because replacing it would have lowered the record first. Term 0
 *       means that the term is unknown, because a snapshot covers the entry.
 * </ul>
 */
final class LogEnd {

    /**
     * The index and term of a log entry.
     *
     * @param index 0 before the first entry
     * @param term 0 when it is not known
     */
    record Place(long index, long term) {

        static final Place NONE = new Place(0, 0);

        /**
         * Returns how an entry contradicts this record, as text to follow "the entry with index=N"; "" if it does not.
         */
        String contradiction(long entryIndex, long entryTerm) {
            return entryIndex == index && term != 0 && entryTerm != term
                    ? "has term=" + entryTerm + ", but an entry with term=" + term + " was acknowledged"
                    : "";
        }
    }

    private final TwoBlockFile file;

    /** The file's content. Invariant: {@code recorded.index() <= fsynced.index()} once the log is open. */
    private Place recorded;

    /** Whether the last write failed, so that the file may contain either {@code recorded} or the attempted value. */
    private boolean unsure;

    private Place fsynced;

    private LogEnd(TwoBlockFile file, Place recorded) {
        this.file = file;
        this.recorded = recorded;
        this.fsynced = recorded;
    }

    static LogEnd open(DataDirectory directory) throws IOException {
        TwoBlockFile file = file(directory);
        Map<String, String> fields = file.read();
        try {
            long index = Long.parseLong(fields.getOrDefault("index", ""));
            return new LogEnd(file, new Place(index, Long.parseLong(fields.getOrDefault("term", ""))));
        } catch (NumberFormatException e) {
            throw new CorruptFileException(file.path(), "it has no index and term");
        }
    }

    /** Creates the file for an empty log whose first entry will follow {@code begin}. */
    static void create(DataDirectory directory, Place begin) throws IOException {
        write(file(directory), begin);
    }

    private static TwoBlockFile file(DataDirectory directory) {
        return new TwoBlockFile(directory.logEndFile(), "log-end");
    }

    /** Makes the record durable; see {@link TwoBlockFile#settle}. Call before the log is changed. */
    void settle() throws IOException {
        file.settle();
    }

    synchronized Place recorded() {
        return recorded;
    }

    /** Notes that the log is fsynced up to this entry. If the record is still 0, also writes it immediately. */
    synchronized void reached(Place place) throws IOException {
        fsynced = place;
        if (recorded.index() == 0 && place.index() > 0) {
            record();
        }
    }

    /** Records the current end, durably. */
    synchronized void record() throws IOException {
        if (unsure || !recorded.equals(fsynced)) {
            record(fsynced);
        }
    }

    /** Lowers the record to this entry, durably. Call before later entries are removed from the log. */
    synchronized void lowerTo(Place place) throws IOException {
        if (unsure || recorded.index() > place.index()) {
            record(place.index() < fsynced.index() ? place : fsynced);
        }
        if (fsynced.index() > place.index()) {
            fsynced = place;
        }
    }

    private void record(Place place) throws IOException {
        unsure = true;
        write(file, place);
        recorded = place;
        unsure = false;
    }

    private static void write(TwoBlockFile file, Place place) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("index", Long.toString(place.index()));
        fields.put("term", Long.toString(place.term()));
        file.write(fields);
    }
}
