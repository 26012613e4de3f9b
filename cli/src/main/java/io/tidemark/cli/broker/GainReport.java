package io.tidemark.cli.broker;

import io.tidemark.client.HistoryEvent;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.FailoverNote;
import io.tidemark.core.protocol.verdict.Stake;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What Tidemark gains on a site, from the brokers' checks and their history. The components are the JSON fields.
 *
 * @param periodMillis the longest period of the brokers' figures
 * @param topGroups the groups with the highest means, each on one broker
 * @param failovers newest first
 */
record GainReport(
        long periodMillis, List<Broker> brokers, List<Group> topGroups, List<NoGain> noGain, List<Failover> failovers) {
    private static final int GROUPS_MAX = 10;

    /** @param covered whether it has the plug-in */
    record Broker(
            String broker,
            String verdict,
            boolean covered,
            boolean wouldBeProtected,
            @Nullable Stake stake) {}

    record Group(String group, String broker, long mean, long peak) {}

    /** @param groups the first of {@code groupCount} groups; none if the reason does not concern known groups */
    record NoGain(String broker, String kind, List<String> groups, long groupCount, String why) {}

    /** @param outcome "observed" if the figures are what the full mode would have avoided */
    record Failover(
            String time,
            String broker,
            String event,
            String from,
            String to,
            String outcome,
            long repeatsAvoided,
            long skipsAvoided) {}

    /** @param events the brokers' events, newest first */
    static GainReport of(List<BrokerCheck> checks, Map<String, List<HistoryEvent>> events) {
        List<Group> groups = new ArrayList<>();

        for (BrokerCheck check : checks) {
            Stake stake = check.stake();
            if (stake != null) {

                stake.groups()
                        .forEach(group -> groups.add(
                                new Group(group.group(), check.verdict().broker(), group.mean(), group.peak())));
            }
        }
        return new GainReport(
                periodOf(checks),
                checks.stream().map(GainReport::broker).toList(),
                groups.stream()
                        .sorted(Comparator.comparingLong(group -> -group.mean()))
                        .limit(GROUPS_MAX)
                        .toList(),
                checks.stream().flatMap(GainReport::noGain).toList(),
                events.entrySet().stream()
                        .flatMap(broker -> failovers(broker.getKey(), broker.getValue()).stream())
                        .sorted(Comparator.comparing(Failover::time).reversed())
                        .toList());
    }

    /** Returns the longest period of the brokers' figures, in milliseconds. */
    static long periodOf(List<BrokerCheck> checks) {
        return checks.stream()
                .map(BrokerCheck::stake)
                .filter(Objects::nonNull)
                .mapToLong(Stake::periodMillis)
                .max()
                .orElse(0);
    }

    private static Broker broker(BrokerCheck check) {
        BrokerVerdict verdict = check.verdict();
        return new Broker(
                verdict.broker(),
                VerdictRows.word(check),
                !verdict.kind().equals(BrokerCheck.NOT_COVERED),
                check.wouldBeProtected(),
                check.stake());
    }

    private static Stream<NoGain> noGain(BrokerCheck check) {
        String broker = check.verdict().broker();
        List<String> skipped = check.verdict().skippedGroups();
        return Stream.concat(
                skipped.isEmpty()
                        ? Stream.empty()
                        : Stream.of(new NoGain(
                                broker,
                                "not-storable",
                                skipped,
                                skipped.size(),
                                "Tidemark cannot store their positions.")),
                check.uncovered().stream()
                        .filter(each -> !each.concernsSettings())
                        .map(each -> new NoGain(
                                broker,
                                each.kind(),
                                each.groups(),
                                each.groupCount(),
                                each.description() + " " + each.remedy())));
    }

    /** The notes about surviving consumers follow their failover, so they come before it in these events. */
    private static List<Failover> failovers(String broker, List<HistoryEvent> events) {
        List<Failover> found = new ArrayList<>();
        Map<String, Long> skipsByMaster = new HashMap<>();
        for (HistoryEvent event : events) {
            FailoverNote.parse(event.reason()).ifPresent(note -> {
                long skips = skipsByMaster.merge(note.master(), note.skips(), Long::sum);
                if (!note.event().isEmpty()) {
                    skipsByMaster.remove(note.master());
                    String time = event.time().truncatedTo(ChronoUnit.SECONDS).toString();
                    found.add(new Failover(
                            time,
                            broker,
                            note.event(),
                            note.from(),
                            note.master(),
                            note.outcome(),
                            note.repeats(),
                            skips));
                }
            });
        }
        return found;
    }
}
