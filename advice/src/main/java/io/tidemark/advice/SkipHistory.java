package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events of the history that say which messages were skipped, and which of them were delivered or dismissed since.
 *
 * @param dismissals by broker, the revision at which its skips without offsets were last dismissed
 */
public record SkipHistory(List<Noted> notes, List<Reset> resets, Map<String, Long> dismissals) {

    public static final SkipHistory NONE = new SkipHistory(List.of(), List.of(), Map.of());

    private static final int LISTED_MAX = 100;

    /** RocketMQ's default {@code fileReservedTime}. */
    private static final long RESERVED_HOURS = 72;

    public record Noted(long revision, long timeMillis, String broker, SkipNote note) {
        private Queue queue(Skip.Range range) {
            return new Queue(broker, note.group(), note.topic(), range.queueId());
        }
    }

    /** One queue's part of a reset. */
    public record Reset(long revision, Queue queue, long offset) {}

    public record Queue(String broker, String group, String topic, int queueId) {}

    /** An event that ends the findings of earlier events within some offsets. */
    private record Ending(long revision, long from, long to, Skip.State state) {}

    private record Key(String broker, String group, String topic, boolean byFilters, Skip.State state) {}

    private record Part(long timeMillis, Skip.Range range) {}

    /** Returns the skips of the brokers in {@code facts}, the open ones first. */
    public List<Skip> skips(long nowMillis, List<BrokerFacts> facts, SiteReport.Failovers failovers) {
        Map<String, BrokerFacts> brokers = facts.stream()
                .collect(Collectors.toMap(broker -> broker.check().verdict().broker(), broker -> broker));
        List<Skip> known = byState(nowMillis, brokers).entrySet().stream()
                .map(entry -> skip(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing(Skip::state).thenComparingLong(skip -> -skip.timeMillis()))
                .toList();
        List<Skip> listed = known.subList(0, Math.min(known.size(), LISTED_MAX));
        List<Skip> accounted = Stream.concat(
                        listed.stream(),
                        known.stream().skip(LISTED_MAX).filter(skip -> skip.state() != Skip.State.OPEN))
                .toList();
        return Stream.concat(
                        listed.stream(),
                        facts.stream()
                                .flatMap(broker ->
                                        unlisted(accounted, broker, failovers, keptSince(nowMillis, broker)).stream()))
                .sorted(Comparator.comparing(Skip::state))
                .toList();
    }

    private Map<Key, List<Part>> byState(long nowMillis, Map<String, BrokerFacts> brokers) {
        Map<Queue, List<Ending>> endings = endings();
        Map<Key, List<Part>> parts = new LinkedHashMap<>();
        for (Noted noted : notes) {
            SkipNote note = noted.note;
            BrokerFacts broker = brokers.get(noted.broker);
            if (broker == null || note.kind() != SkipNote.Kind.SKIPPED) {
                continue;
            }
            boolean isExpired = noted.timeMillis < keptSince(nowMillis, broker);
            for (Skip.Range range : note.ranges()) {
                List<Ending> later = endings.getOrDefault(noted.queue(range), List.of()).stream()
                        .filter(ending -> ending.revision > noted.revision)
                        .toList();
                divide(range, later)
                        .forEach((part, state) -> parts.computeIfAbsent(
                                        new Key(
                                                noted.broker,
                                                note.group(),
                                                note.topic(),
                                                note.byFilters(),
                                                isExpired ? Skip.State.EXPIRED : state),
                                        key -> new ArrayList<>())
                                .add(new Part(noted.timeMillis, part)));
            }
        }
        return parts;
    }

    /** A reset delivers all messages from its offset on. */
    private Map<Queue, List<Ending>> endings() {
        Map<Queue, List<Ending>> endings = new HashMap<>();
        resets.forEach(reset -> endings.computeIfAbsent(reset.queue, first -> new ArrayList<>())
                .add(new Ending(reset.revision, reset.offset, Long.MAX_VALUE, Skip.State.REPLAYED)));
        for (Noted noted : notes) {
            if (noted.note.kind() != SkipNote.Kind.SKIPPED) {
                Skip.State state =
                        noted.note.kind() == SkipNote.Kind.DELIVERED ? Skip.State.DELIVERED : Skip.State.DISMISSED;
                noted.note
                        .ranges()
                        .forEach(range -> endings.computeIfAbsent(noted.queue(range), first -> new ArrayList<>())
                                .add(new Ending(noted.revision, range.from(), range.to(), state)));
            }
        }
        endings.values().forEach(all -> all.sort(Comparator.comparingLong(Ending::from)));
        return endings;
    }

    /** Returns the state of each part of a range. The endings are ordered by their first offsets. */
    private static Map<Skip.Range, Skip.State> divide(Skip.Range range, List<Ending> endings) {
        Map<Skip.Range, Skip.State> parts = new LinkedHashMap<>();
        long next = range.from();
        for (Ending ending : endings) {
            long from = Math.max(next, ending.from);
            long to = Math.min(range.to(), ending.to);
            if (from <= to) {
                if (next < from) {
                    parts.put(new Skip.Range(range.queueId(), next, from - 1), Skip.State.OPEN);
                }
                parts.put(new Skip.Range(range.queueId(), from, to), ending.state);
                next = to + 1;
            }
        }
        if (next <= range.to()) {
            parts.put(new Skip.Range(range.queueId(), next, range.to()), Skip.State.OPEN);
        }
        return parts;
    }

    private static Skip skip(Key key, List<Part> parts) {
        List<Skip.Range> ranges = Skip.merged(parts.stream().map(Part::range).toList());
        // A failover's count has an offset twice if two notes have it.
        long messages = Skip.count(parts.stream().map(Part::range).toList());
        boolean isOpen = key.state == Skip.State.OPEN;
        String what = Skip.describe(messages, key.topic, key.broker);
        return new Skip(
                key.broker,
                key.group,
                key.topic,
                parts.stream().mapToLong(Part::timeMillis).max().orElseThrow(),
                messages,
                key.state,
                ranges,
                "Group " + key.group
                        + (key.byFilters
                                ? " may have dropped any of " + what + ", because its consumers' filters differed."
                                : (isOpen ? " never received " : " skipped ") + what + "."),
                List.of(advice(key.state)),
                isOpen ? List.of(List.of("tidemark", "redeliver", "--group", key.group)) : List.of(),
                key.byFilters ? Skip.FILTERS : Skip.FAILOVER);
    }

    private static String advice(Skip.State state) {
        return switch (state) {
            case OPEN -> "Plan their delivery:";
            case DELIVERED -> "Those that the group subscribed to were sent to its retry topic.";
            case REPLAYED ->
                "The group has since been reset to receive them. Check that it did: an observing broker"
                        + " loses a reset if it fails before the consumers have read it.";
            case DISMISSED -> "An operator has dismissed them. The group's history has the reason.";
            case EXPIRED -> "They are older than the broker's fileReservedTime, so it may have deleted them.";
        };
    }

    /** Returns what a broker has counted beyond the given skips, unless that was dismissed since its last failover. */
    private Optional<Skip> unlisted(
            List<Skip> skips, BrokerFacts facts, SiteReport.Failovers failovers, long sinceMillis) {
        String broker = facts.check().verdict().broker();
        List<BrokerEvent> rows = failovers.rows().stream()
                .filter(row -> row.broker().equals(broker) && row.timeMillis() >= sinceMillis && row.skipped() > 0)
                .toList();
        long listed = skips.stream()
                .filter(skip -> skip.broker().equals(broker)
                        && skip.state() != Skip.State.EXPIRED
                        && skip.cause().equals(Skip.FAILOVER))
                .mapToLong(Skip::messages)
                .sum();
        long unlisted = rows.stream().mapToLong(BrokerEvent::skipped).sum() - listed;
        return unlisted <= 0
                        || dismissals.getOrDefault(broker, 0L) > rows.get(0).revision()
                ? Optional.empty()
                : Optional.of(new Skip(
                        broker,
                        "",
                        "",
                        rows.get(0).timeMillis(),
                        unlisted,
                        Skip.State.OPEN,
                        List.of(),
                        "Consumers skipped " + Words.count(unlisted, listed == 0 ? "message" : "more message") + " on "
                                + broker + ", whose offsets are not listed here.",
                        List.of(
                                "This list is limited in size, and events that were recorded before 0.8.0 have no offsets.",
                                "Search the master's broker.log for 'never got'. Each such line names a group and a queue,"
                                        + " and resume= is the offset to reset it to."),
                        List.of(),
                        Skip.FAILOVER));
    }

    private static long keptSince(long nowMillis, BrokerFacts broker) {
        long hours = broker.setting("fileReservedTime")
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(Long::parseLong)
                .orElse(RESERVED_HOURS);
        return nowMillis - Duration.ofHours(hours).toMillis();
    }
}
