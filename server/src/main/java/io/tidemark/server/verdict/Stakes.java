package io.tidemark.server.verdict;

import io.tidemark.advice.BrokerFacts;
import io.tidemark.advice.Repeats;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Stake;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums the repeats that one broker's members forecast, by day, for a week. Times are in milliseconds since the epoch. Immutable. */
record Stakes(List<Day> days) {
    static final Stakes NONE = new Stakes(List.of());

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
    private static final int DAYS = 7;
    private static final int GROUPS_SHOWN = 10;

    /** A day keeps the groups with the highest sums. One that enters later can therefore be underestimated. */
    private static final int GROUPS_KEPT = 24;

    Stakes {
        days = List.copyOf(days);
    }

    record Sum(long total, long peak, long peakMillis) {
        static Sum of(long value, long millis) {
            return new Sum(value, value, millis);
        }

        Sum plus(Sum other) {
            return new Sum(
                    total + Math.min(other.total, Long.MAX_VALUE - total),
                    Math.max(peak, other.peak),
                    other.peak > peak ? other.peakMillis : peakMillis);
        }

        long mean(long samples) {
            return Math.round((double) total / samples);
        }
    }

    /** The sums without Tidemark and with it. */
    record Pair(long samples, Sum without, Sum with) {
        static final Pair NONE = new Pair(0, Sum.of(0, 0), Sum.of(0, 0));

        static Pair of(long without, long with, long millis) {
            return new Pair(1, Sum.of(without, millis), Sum.of(with, millis));
        }

        Pair plus(Pair other) {
            return new Pair(samples + other.samples, without.plus(other.without), with.plus(other.with));
        }

        Repeats repeats() {
            return new Repeats(without.mean(samples), without.peak, without.peakMillis, with.mean(samples), with.peak);
        }
    }

    /** @param groupSamples the samples that divide their figure among groups, which those of older jars do not */
    record Day(long startMillis, Pair restarted, Pair running, long groupSamples, Map<String, Sum> groups) {
        Day plus(Day later) {
            Map<String, Sum> all = new HashMap<>(groups);
            later.groups.forEach((group, sum) -> all.merge(group, sum, Sum::plus));
            return new Day(
                    startMillis,
                    restarted.plus(later.restarted),
                    running.plus(later.running),
                    groupSamples + later.groupSamples,
                    highest(all, GROUPS_KEPT).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        }
    }

    /** Adds a report's figures. A master has none while a slave would take over. */
    Stakes plus(MemberReport report, long nowMillis) {
        MemberReport.Forecast forecast = report.forecast();
        if (report.stopping() || forecast.repeatsWithout() < 0 || forecast.repeatsWith() < 0) {
            return this;
        }
        MemberReport.Running running = report.running();
        Day sample = new Day(
                nowMillis,
                Pair.of(forecast.repeatsWithout(), forecast.repeatsWith(), nowMillis),
                running == null ? Pair.NONE : Pair.of(running.without(), running.with(), nowMillis),
                running != null
                                || forecast.repeatsWithout() == 0
                                || !report.topGroups().isEmpty()
                        ? 1
                        : 0,
                report.topGroups().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, group -> Sum.of(group.getValue(), nowMillis))));
        Deque<Day> week = week(nowMillis).collect(Collectors.toCollection(ArrayDeque::new));
        week.add(
                week.isEmpty() || nowMillis - week.getLast().startMillis >= DAY_MILLIS
                        ? sample
                        : week.removeLast().plus(sample));
        return new Stakes(List.copyOf(week));
    }

    /** Completes a check with the week's figures, if there are any. */
    BrokerFacts addTo(
            BrokerCheck check,
            BrokerListBody.@Nullable Broker claim,
            List<MemberReport> reports,
            int voters,
            long nowMillis) {
        Day week = week(nowMillis).reduce(Day::plus).orElse(null);
        if (week == null) {
            return new BrokerFacts(check, claim, null, 0, reports, voters);
        }
        Repeats all = week.restarted.repeats();
        Stake stake = new Stake(
                Math.max(0, nowMillis - week.startMillis),
                all.meanWithout(),
                all.peakWithout(),
                all.meanWith(),
                all.peakWith(),
                highest(week.groups, GROUPS_SHOWN)
                        .map(group -> new Stake.Group(
                                group.getKey(), group.getValue().mean(week.groupSamples), group.getValue().peak))
                        .toList());
        return new BrokerFacts(
                new BrokerCheck(check.verdict(), check.uncovered(), check.wouldBeProtected(), stake),
                claim,
                week.running.samples == 0 ? null : week.running.repeats(),
                all.peakMillis(),
                reports,
                voters);
    }

    private Stream<Day> week(long nowMillis) {
        return days.stream().filter(day -> Math.abs(nowMillis - day.startMillis) <= DAYS * DAY_MILLIS);
    }

    private static Stream<Map.Entry<String, Sum>> highest(Map<String, Sum> groups, int count) {
        return groups.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, Sum>>comparingLong(
                                group -> -group.getValue().total())
                        .thenComparing(Map.Entry::getKey))
                .limit(count);
    }
}
