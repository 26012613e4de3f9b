package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.GroupStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The status of all groups at one moment, for the metrics.
 *
 * @param statuses the number of groups with each status; empty if no broker has a claim
 * @param unknown the number of groups whose status is unknown
 * @param worst the worst groups among those on a broker with the plug-in, at most {@code groupMetricsMax} of them
 * @param rows the rows of those groups that have the highest lag, at most as many; empty unless they are wanted
 * @param omitted the number of other groups on such a broker
 */
public record LagSample(
        Map<GroupStatus, Long> statuses, long unknown, List<Group> worst, List<Row> rows, long omitted) {
    static final LagSample NONE = new LagSample(Map.of(), 0, List.of(), List.of(), 0);

    /**
     * One group. Any number may be {@link PositionLag#UNKNOWN}. While a broker is silent, the status, the lag and the
     * totals are the last known ones.
     *
     * @param status null if the status is unknown and the node has no last known one
     */
    public record Group(
            String name,
            @Nullable GroupStatus status,
            long lag,
            long lagMillis,
            long unknownMillis,
            long consumers,
            long deadLetters,
            long deadLettersPerMinute,
            long expired) {
        private Group olderBy(long millis) {
            return new Group(
                    name,
                    status,
                    lag,
                    lagMillis,
                    Math.max(0, unknownMillis) + millis,
                    PositionLag.UNKNOWN,
                    deadLetters,
                    PositionLag.UNKNOWN,
                    expired);
        }
    }

    /** The last known lag of one row of the table. Either number may be {@link PositionLag#UNKNOWN}. */
    public record Row(String key, long lag, long lagMillis) {}

    /** Returns this sample with every group omitted. */
    public LagSample withoutNames() {
        return new LagSample(statuses, unknown, List.of(), List.of(), omitted + worst.size());
    }

    /** Returns this sample as the stand-in for a later one that failed: its groups are unknown. */
    LagSample olderBy(long millis) {
        return new LagSample(
                statuses,
                worst.size() + omitted,
                worst.stream().map(group -> group.olderBy(millis)).toList(),
                rows,
                omitted);
    }

    static LagSample of(Collection<GroupTally> tallies, int groupsMax, boolean withRows) {
        if (tallies.isEmpty()) {
            return NONE;
        }
        Map<GroupStatus, Long> statuses = new EnumMap<>(GroupStatus.class);
        for (GroupStatus status : GroupStatus.values()) {
            statuses.put(status, 0L);
        }
        long unknown = 0;
        for (GroupTally tally : tallies) {
            LagStanding standing = tally.standing();
            statuses.merge(standing.status(), standing.hasStatus() ? 1L : 0L, Long::sum);
            unknown += standing.unknown() ? 1 : 0;
        }
        List<GroupTally> reported =
                tallies.stream().filter(GroupTally::isReported).toList();
        // A heap with the best of the worst groups on top avoids sorting all groups.
        PriorityQueue<GroupTally> kept = new PriorityQueue<>(GroupTally.WORST_FIRST.reversed());
        for (GroupTally tally : reported) {
            if (kept.size() < groupsMax) {
                kept.add(tally);
            } else if (groupsMax > 0 && GroupTally.WORST_FIRST.compare(tally, kept.element()) < 0) {
                kept.remove();
                kept.add(tally);
            }
        }
        List<Group> worst = kept.stream()
                .sorted(GroupTally.WORST_FIRST)
                .map(GroupTally::sample)
                .toList();
        return new LagSample(
                statuses, unknown, worst, withRows ? rows(kept, groupsMax) : List.of(), reported.size() - worst.size());
    }

    private static List<Row> rows(Collection<GroupTally> tallies, int rowsMax) {
        return tallies.stream()
                .flatMap(tally -> tally.rows().stream())
                .filter(row -> row.lag() != PositionLag.UNKNOWN)
                .sorted(Comparator.comparingLong(Row::lag).reversed().thenComparing(Row::key))
                .limit(rowsMax)
                .toList();
    }
}
