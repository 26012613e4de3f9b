package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The events of the history that say which messages were skipped, and which of them were replayed. */
public record SkipHistory(List<Noted> notes, List<Reset> resets) {
    public static final SkipHistory NONE = new SkipHistory(List.of(), List.of());

    private static final int LISTED_MAX = 100;

    /** RocketMQ's default {@code fileReservedTime}. */
    private static final long RESERVED_HOURS = 72;

    public record Noted(long revision, long timeMillis, String broker, SkipNote note) {}

    /** One queue's part of a reset. */
    public record Reset(long revision, Queue queue, long offset) {}

    public record Queue(String broker, String group, String topic, int queueId) {}

    private record Key(String broker, String group, String topic, Skip.State state) {}

    /** Returns the skips of the brokers in {@code facts}, the open ones first. */
    List<Skip> skips(long nowMillis, List<BrokerFacts> facts, SiteReport.Failovers failovers) {
        Map<String, BrokerFacts> brokers = facts.stream()
                .collect(Collectors.toMap(broker -> broker.check().verdict().broker(), broker -> broker));
        List<Skip> known = byState(nowMillis, brokers).entrySet().stream()
                .map(entry -> skip(entry.getKey(), entry.getValue(), brokers))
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

    /** Divides the notes into one for each range. */
    private Map<Key, List<Noted>> byState(long nowMillis, Map<String, BrokerFacts> brokers) {
        Map<Queue, List<Reset>> byQueue = resets.stream().collect(Collectors.groupingBy(Reset::queue));
        Map<Key, List<Noted>> parts = new LinkedHashMap<>();
        for (Noted noted : notes) {
            SkipNote note = noted.note;
            BrokerFacts broker = brokers.get(noted.broker);
            if (broker == null) {
                continue;
            }
            boolean isExpired = noted.timeMillis < keptSince(nowMillis, broker);
            for (Skip.Range range : note.ranges()) {
                boolean isReplayed = byQueue
                        .getOrDefault(new Queue(noted.broker, note.group(), note.topic(), range.queueId()), List.of())
                        .stream()
                        .anyMatch(reset -> reset.revision > noted.revision && reset.offset <= range.from());
                Skip.State state = isExpired ? Skip.State.EXPIRED : isReplayed ? Skip.State.REPLAYED : Skip.State.OPEN;
                SkipNote part = new SkipNote(
                        note.group(), note.topic(), note.storedMillis(), note.broadcasting(), List.of(range));
                parts.computeIfAbsent(
                                new Key(noted.broker, note.group(), note.topic(), state), key -> new ArrayList<>())
                        .add(new Noted(noted.revision, noted.timeMillis, noted.broker, part));
            }
        }
        return parts;
    }

    private static Skip skip(Key key, List<Noted> parts, Map<String, BrokerFacts> brokers) {
        SkipNote whole = new SkipNote(
                key.group,
                key.topic,
                parts.stream().mapToLong(part -> part.note.storedMillis()).min().orElseThrow(),
                parts.stream().anyMatch(part -> part.note.broadcasting()),
                parts.stream()
                        .flatMap(part -> part.note.ranges().stream())
                        .sorted(Comparator.comparingInt(Skip.Range::queueId).thenComparingLong(Skip.Range::from))
                        .toList());
        Replay replay = switch (key.state) {
            case OPEN -> Replay.of(whole, key.broker, brokers);
            case REPLAYED ->
                Replay.without("The group has since been reset to receive them. Check that it did: an observing broker"
                        + " loses a reset if it fails before the consumers have read it.");
            case EXPIRED ->
                Replay.without("They are older than the broker's fileReservedTime, so it may have deleted them.");
        };
        long messages = Skip.count(whole.ranges());
        return new Skip(
                key.broker,
                key.group,
                key.topic,
                parts.stream().mapToLong(Noted::timeMillis).max().orElseThrow(),
                messages,
                key.state,
                whole.ranges(),
                "Group " + key.group + (key.state == Skip.State.OPEN ? " never received " : " skipped ")
                        + Skip.describe(messages, key.topic, key.broker) + ".",
                replay.advice(),
                replay.commands());
    }

    /** Returns what a broker has counted beyond the given skips. */
    private static Optional<Skip> unlisted(
            List<Skip> skips, BrokerFacts facts, SiteReport.Failovers failovers, long sinceMillis) {
        String broker = facts.check().verdict().broker();
        List<BrokerEvent> rows = failovers.rows().stream()
                .filter(row -> row.broker().equals(broker) && row.timeMillis() >= sinceMillis && row.skipped() > 0)
                .toList();
        long listed = skips.stream()
                .filter(skip -> skip.broker().equals(broker) && skip.state() != Skip.State.EXPIRED)
                .mapToLong(Skip::messages)
                .sum();
        long unlisted = rows.stream().mapToLong(BrokerEvent::skipped).sum() - listed;
        return unlisted <= 0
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
                        List.of()));
    }

    private static long keptSince(long nowMillis, BrokerFacts broker) {
        long hours = broker.setting("fileReservedTime")
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(Long::parseLong)
                .orElse(RESERVED_HOURS);
        return nowMillis - Duration.ofHours(hours).toMillis();
    }
}
