package io.tidemark.history;

import io.tidemark.raft.ReadListener;

/**
 * The past of the offset table, as this node has recorded it. All methods are thread-safe and return immediately.
 * Listeners run on a store thread and must not block.
 *
 * <p>Reads are linearizable: they see every change that was acknowledged before the call. A read fails with REFUSED
 * below format level 4, if history is turned off, or if its cursor is invalid. It fails with BUSY if too many reads are
 * waiting, and with UNAVAILABLE while this node's history store is being opened or rebuilt.
 *
 * <p>Names must be valid. A cursor is "" for the first page, and then the previous page's {@link HistoryPage#next}.
 * {@code max} is the number of positions in a page, and is limited to {@link #PAGE_POSITIONS_MAX}. An event or sample
 * that does not fit its page continues on the next page, with the same revision. A page can be short or empty although
 * more pages follow.
 */
public interface OffsetHistory {

    int PAGE_POSITIONS_MAX = 10_000;

    /** Stands for every group, in reads of events and as-of reads. Not a valid name. */
    String ALL_GROUPS = "*";

    /**
     * Reads a group's events, newest first. Each event lists only the positions in the range. With {@link #ALL_GROUPS},
     * an entry is one event for each of its groups, and the events that belong to no group are included.
     *
     * @param range the group "" selects the events that belong to no group, such as brokers' claims
     */
    void events(HistoryRange range, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener);

    /**
     * Reads a group's samples, newest first. A sample lists the positions that moved since the preceding sample.
     *
     * @param stepMillis the wanted time between samples, or 0 for all samples. It is rounded down to 1 minute, 10
     *     minutes, 1 hour or 6 hours
     */
    void samples(
            HistoryRange range,
            long stepMillis,
            String cursor,
            int max,
            ReadListener<HistoryPage<HistorySample>> listener);

    /**
     * Reads the newest known offset of each of a group's positions at or before a point, ordered by topic, broker and
     * queue id. An offset is never higher than the position's real offset at that point. A position is left out if it
     * did not exist, or if no such offset is known.
     *
     * @param group a group, or {@link #ALL_GROUPS}; the offsets are then ordered by group first
     * @param topic a topic, or "" for all
     */
    void asOf(
            String group,
            String topic,
            AsOf point,
            String cursor,
            int max,
            ReadListener<HistoryPage<KnownOffset>> listener);

    /**
     * Reads the event at a revision and the other events of the same operation and account, oldest first, with the
     * positions of all groups. The result is empty if no event is known at that revision. If the result is not complete,
     * some of the operation's changes can be missing.
     */
    void operation(long revision, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener);

    /**
     * Reads the whole history in parts of about 1 MiB, for a backup. All parts must be read from the same node. A node
     * imports their concatenation from the file {@code history.import} in its data directory.
     */
    void export(String cursor, ReadListener<ExportPart> listener);

    /** Returns the state of this node's history. Uses cached values and never blocks. */
    HistoryStatus status();
}
