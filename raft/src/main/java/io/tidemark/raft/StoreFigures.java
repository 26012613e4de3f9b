package io.tidemark.raft;

import java.time.Duration;
import java.util.List;

/**
 * Statistics of a store and of the other members. They come from cached values, so reading them never waits for a disk
 * or another node.
 *
 * @param appliedIndex the last applied log index, of any entry type
 * @param changedPositions positions changed by log entries since this process started
 * @param tableFilled the used fraction of the table's capacity, by positionsMax or by heap; at 1 or more, commits
 *     cannot create positions
 * @param queuedPositions positions of commits that wait to be proposed
 * @param queuedBytes the encoded size of those commits
 * @param entriesInFlight batches in flight: proposed, but without a result
 * @param queuedReadPositions positions requested by waiting reads
 * @param logBytes the log's size on disk, updated every second
 * @param logDiskFreeBytes free space on the log's disk
 * @param others the last reported state of each other member; omits members that have not responded yet
 * @param stalledFollowers on the leader, the members that are behind and make no progress; otherwise 0
 */
public record StoreFigures(
        long appliedIndex,
        long changedPositions,
        double tableFilled,
        long queuedPositions,
        long queuedBytes,
        int entriesInFlight,
        long queuedReadPositions,
        long logBytes,
        long logDiskFreeBytes,
        Snapshots snapshots,
        List<Peer> others,
        int stalledFollowers) {

    /** The statistics before the store is open. */
    public static final StoreFigures NONE = new StoreFigures(
            0, 0, 0, 0, 0, 0, 0, 0, 0, new Snapshots(0, 0, Duration.ZERO, Duration.ZERO, 0, 0), List.of(), 0);

    /** A member that has not responded for this long counts as unreachable. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

    /**
     * Statistics of this node's snapshots, as of the scheduler's last check.
     *
     * @param index the last log index in the newest snapshot
     * @param bytes the size of the newest snapshot
     * @param took the duration of the last snapshot that this process wrote
     * @param age the time since a snapshot last included all applied writes; about one interval on a healthy, busy node
     * @param failures snapshots that could not be started or written since the process started
     * @param diskFreeBytes free space on the snapshots' disk
     */
    public record Snapshots(long index, long bytes, Duration took, Duration age, long failures, long diskFreeBytes) {}

    /**
     * The state that another member reported.
     *
     * @param behind the member's lag behind this node in applied entries, at its last response or, if it is
     *     unreachable, now; negative if it is ahead
     * @param silent the time since its last response
     * @param troubles its active warnings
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

        /** Returns a copy with a different lag. */
        public Peer behind(long entries) {
            return new Peer(nodeId, role, term, appliedIndex, entries, silent, troubles, formatLevelMax);
        }

        /** Whether the member has responded in the last 3 seconds. */
        public boolean reachable() {
            return silent.compareTo(SILENCE_MAX) <= 0;
        }
    }
}
