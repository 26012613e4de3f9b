package io.tidemark.server.verdict;

import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Stake;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums the repeats that one broker's members forecast, by day, for a week. Times are from a monotonic clock. Not thread-safe. */
final class Stakes {
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
    private static final int DAYS = 7;
    private static final int GROUPS_SHOWN = 10;

    /** A day keeps the groups with the highest sums. One that enters later can therefore be underestimated. */
    private static final int GROUPS_KEPT = 24;

    private final Deque<Day> days = new ArrayDeque<>();

    private record Sum(long total, long peak) {
        static final Sum NONE = new Sum(0, 0);

        static Sum of(long value) {
            return new Sum(value, value);
        }

        Sum plus(Sum other) {
            return new Sum(total + Math.min(other.total, Long.MAX_VALUE - total), Math.max(peak, other.peak));
        }

        long mean(long samples) {
            return Math.round((double) total / samples);
        }
    }

    private static final class Day {
        final long startMillis;
        final Map<String, Sum> groups = new HashMap<>();
        long samples;

        /** The samples that divide their figure among groups, which those of older jars do not. */
        long groupSamples;

        Sum without = Sum.NONE;
        Sum with = Sum.NONE;

        Day(long startMillis) {
            this.startMillis = startMillis;
        }
    }

    /** Adds a report's figures. A master has none while a slave would take over. */
    void add(MemberReport report, long nowMillis) {
        MemberReport.Forecast forecast = report.forecast();
        if (report.stopping() || forecast.repeatsWithout() < 0 || forecast.repeatsWith() < 0) {
            return;
        }
        expire(nowMillis);
        if (days.isEmpty() || nowMillis - days.getLast().startMillis >= DAY_MILLIS) {
            days.addLast(new Day(nowMillis));
        }
        Day day = days.getLast();
        day.samples++;
        day.groupSamples +=
                forecast.repeatsWithout() == 0 || !report.topGroups().isEmpty() ? 1 : 0;
        day.without = day.without.plus(Sum.of(forecast.repeatsWithout()));
        day.with = day.with.plus(Sum.of(forecast.repeatsWith()));
        report.topGroups().forEach((group, repeats) -> day.groups.merge(group, Sum.of(repeats), Sum::plus));
        if (day.groups.size() > GROUPS_KEPT) {
            day.groups
                    .keySet()
                    .retainAll(highest(day.groups, GROUPS_KEPT)
                            .map(Map.Entry::getKey)
                            .toList());
        }
    }

    /** Returns null if there is no figure. */
    @Nullable
    Stake summary(long nowMillis) {
        expire(nowMillis);
        if (days.isEmpty()) {
            return null;
        }
        long samples = days.stream().mapToLong(day -> day.samples).sum();
        long groupSamples = days.stream().mapToLong(day -> day.groupSamples).sum();
        Sum without = days.stream().map(day -> day.without).reduce(Sum.NONE, Sum::plus);
        Sum with = days.stream().map(day -> day.with).reduce(Sum.NONE, Sum::plus);
        Map<String, Sum> groups = new HashMap<>();
        days.forEach(day -> day.groups.forEach((group, sum) -> groups.merge(group, sum, Sum::plus)));
        return new Stake(
                nowMillis - days.getFirst().startMillis,
                without.mean(samples),
                without.peak(),
                with.mean(samples),
                with.peak(),
                highest(groups, GROUPS_SHOWN)
                        .map(group -> new Stake.Group(
                                group.getKey(),
                                group.getValue().mean(groupSamples),
                                group.getValue().peak()))
                        .toList());
    }

    private void expire(long nowMillis) {
        days.removeIf(day -> nowMillis - day.startMillis > DAYS * DAY_MILLIS);
    }

    private static Stream<Map.Entry<String, Sum>> highest(Map<String, Sum> groups, int count) {
        return groups.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, Sum>>comparingLong(
                                group -> -group.getValue().total())
                        .thenComparing(Map.Entry::getKey))
                .limit(count);
    }
}
