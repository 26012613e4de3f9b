package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.GroupStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The status of all groups at one moment, for the metrics.
 *
 * @param statuses the number of groups with each status; empty if no broker has a claim
 * @param unknown the number of groups whose status is unknown
 * @param worst the groups that get metrics of their own, worst first. Of those on a broker with the plug-in, they ran last
 * @param rows the rows of those groups that have the highest lag, at most as many; empty unless they are wanted
 * @param omitted the number of other groups on such a broker
 * @param omittedRunning how many of those are running, and are left out only because of {@code groupMetricsMax}
 */
public record LagSample(
        Map<GroupStatus, Long> statuses,
        long unknown,
        List<Group> worst,
        List<Row> rows,
        long omitted,
        long omittedRunning) {
    static final LagSample NONE = new LagSample(Map.of(), 0, List.of(), List.of(), 0, 0);

    /**
     * One group. Any number may be {@link PositionStanding#UNKNOWN}. While a broker is silent, the status, the lag and the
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
            long expired,
            Reading reading) {
        private Group olderBy(long millis) {
            return new Group(
                    name,
                    status,
                    lag,
                    lagMillis,
                    Math.max(0, unknownMillis) + millis,
                    PositionStanding.UNKNOWN,
                    deadLetters,
                    PositionStanding.UNKNOWN,
                    expired,
                    new Reading(
                            PositionStanding.UNKNOWN,
                            reading.retriedPercent(),
                            GroupRates.UNKNOWN,
                            reading.limit(),
                            reading.causes()));
        }
    }

    /**
     * How a group reads.
     *
     * @param uncommitted how many messages of the lag it has read
     * @param causes the tokens of its queues' causes
     */
    public record Reading(long uncommitted, int retriedPercent, GroupRates rates, LagLimit limit, Set<String> causes) {}

    /** The last known lag of one row of the table. Either number may be {@link PositionStanding#UNKNOWN}. */
    public record Row(String key, long lag, long lagMillis) {}

    /** Returns this sample with every group omitted. */
    public LagSample withoutNames() {
        return new LagSample(statuses, unknown, List.of(), List.of(), omitted + worst.size(), omittedRunning);
    }

    /** Returns this sample as the stand-in for a later one that failed: its groups are unknown. */
    LagSample olderBy(long millis) {
        return new LagSample(
                statuses,
                worst.size() + omitted,
                worst.stream().map(group -> group.olderBy(millis)).toList(),
                rows,
                omitted,
                omittedRunning);
    }

    static LagSample of(Collection<GroupTally> tallies, MeteredGroups metered, GroupActivity activity) {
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
        List<GroupTally> covered =
                reported.stream().filter(tally -> metered.covers(tally.group())).toList();
        Collection<GroupTally> kept = lastRun(covered, metered.max(), activity);
        List<Group> worst = kept.stream()
                .sorted(GroupTally.WORST_FIRST)
                .map(tally -> tally.sample(activity.rates(tally.group()), metered.limit(tally.group())))
                .toList();
        return new LagSample(
                statuses,
                unknown,
                worst,
                metered.byTopic() ? rows(kept, metered.max()) : List.of(),
                reported.size() - worst.size(),
                metered.max() == 0 ? 0 : running(covered) - running(kept));
    }

    /** Abandoned groups have the most lag, so an order by lag would leave out the group that has just stopped. */
    private static Collection<GroupTally> lastRun(List<GroupTally> tallies, int max, GroupActivity activity) {
        Comparator<GroupTally> order = Comparator.<GroupTally>comparingLong(tally -> -activity.ranMillis(tally.group()))
                .thenComparingLong(tally -> tally.isRunning() ? 0 : -tally.usedMillis())
                .thenComparing(GroupTally.WORST_FIRST);
        // A heap with the last of the kept groups on top avoids sorting all groups.
        PriorityQueue<GroupTally> kept = new PriorityQueue<>(order.reversed());
        for (GroupTally tally : tallies) {
            if (kept.size() < max) {
                kept.add(tally);
            } else if (max > 0 && order.compare(tally, kept.element()) < 0) {
                kept.remove();
                kept.add(tally);
            }
        }
        return kept;
    }

    private static long running(Collection<GroupTally> tallies) {
        return tallies.stream().filter(GroupTally::isRunning).count();
    }

    private static List<Row> rows(Collection<GroupTally> tallies, int rowsMax) {
        return tallies.stream()
                .flatMap(tally -> tally.rows().stream())
                .filter(row -> row.lag() != PositionStanding.UNKNOWN)
                .sorted(Comparator.comparingLong(Row::lag).reversed().thenComparing(Row::key))
                .limit(rowsMax)
                .toList();
    }
}
