package io.tidemark.raft;

import java.time.Duration;
import java.util.List;

/**
 * What a store measures of itself and hears of the others: its state at one moment, from cached values, so that who asks
 * never waits for a disk or for another node.
 *
 * @param appliedIndex the last log index that is applied, of any kind of entry
 * @param changedPositions how many positions log entries have changed since this process started
 * @param tableFilled how full the table is, by positionsMax or by the heap that it may take; from 1 on commits create no
 *     position
 * @param queuedPositions positions of commits that wait to be proposed
 * @param queuedBytes the same in bytes of log entry
 * @param entriesUnderWay batches that are proposed and not answered yet
 * @param queuedReadPositions positions that waiting reads ask for
 * @param logBytes what the log takes on its disk, as of the last second
 * @param logDiskFreeBytes what is free there
 * @param others what the other members said of themselves last; none of those that have not answered yet
 */
public record StoreFigures(
        long appliedIndex,
        long changedPositions,
        double tableFilled,
        long queuedPositions,
        long queuedBytes,
        int entriesUnderWay,
        long queuedReadPositions,
        long logBytes,
        long logDiskFreeBytes,
        Snapshots snapshots,
        List<Peer> others) {

    /** Before there is a store. */
    public static final StoreFigures NONE = new StoreFigures(
            0, 0, 0, 0, 0, 0, 0, 0, 0, new Snapshots(0, 0, Duration.ZERO, Duration.ZERO, 0, 0), List.of());

    /** After so much silence a member counts as not reachable. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

    /**
     * This node's snapshots, as of the last time it looked whether one is due.
     *
     * @param index the log index up to which the newest goes
     * @param bytes its size
     * @param took how long the last one took that was written by this process
     * @param age for how long there has been something that no snapshot holds; about the interval in a healthy busy node
     * @param failures how often none could be taken or written since the process started
     * @param diskFreeBytes what is free on its disk
     */
    public record Snapshots(long index, long bytes, Duration took, Duration age, long failures, long diskFreeBytes) {}

    /**
     * Another member, by its own words.
     *
     * @param behind how many entries it had applied less than this node when it was heard; if it is silent, has by now.
     *     Negative when it is ahead
     * @param silent how long ago it was heard
     * @param troubles what of it needs a person's eye
     * @param formatLevelMax the highest format level that its build supports
     */
    public record Peer(
            String nodeId,
            String role,
            long term,
            long appliedIndex,
            long behind,
            Duration silent,
            List<String> troubles,
            int formatLevelMax) {

        /** The same, but so many entries behind. */
        public Peer behind(long entries) {
            return new Peer(nodeId, role, term, appliedIndex, entries, silent, troubles, formatLevelMax);
        }

        /** Whether it has answered of late. */
        public boolean reachable() {
            return silent.compareTo(SILENCE_MAX) <= 0;
        }
    }
}
