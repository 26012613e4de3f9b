package io.tidemark.cli.history;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerNote;
import io.tidemark.advice.SkipNote;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.HistoryEvent;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints history events for people: when, who, and what in words. A failover is one row, and each changed position has one. */
public final class EventText {
    private EventText() {}

    /** Prints the events, newest first, and returns the number of rows. */
    public static long print(
            Terminal terminal, List<HistoryEvent> events, String defaultBroker, Predicate<PositionKey> chosen)
            throws IOException {
        Map<Long, BrokerEvent> ofBrokers = BrokerEvent.join(events.stream()
                        .filter(EventText::isOfBroker)
                        .map(event -> SiteReading.source(
                                BrokerEvent.brokerOf(event.subject(), defaultBroker)
                                        .orElse(defaultBroker),
                                event))
                        .toList())
                .stream()
                .collect(Collectors.toMap(BrokerEvent::revision, row -> row));
        long printed = 0;
        try (RowPrinter rows = OutputFormat.table.rows(terminal, List.of("revision", "time", "who", "what"))) {
            for (HistoryEvent event : events) {
                List<String> lines = isOfBroker(event)
                        ? Stream.ofNullable(ofBrokers.get(event.revision()))
                                .map(BrokerEvent::inWords)
                                .toList()
                        : skips(event, defaultBroker).orElseGet(() -> lines(event, chosen));
                for (String line : lines) {
                    rows.row(
                            event.revision(),
                            Words.time(event.time().toEpochMilli()),
                            event.account().isEmpty() ? event.address() : event.account(),
                            line);
                }
                printed += lines.size();
            }
        }
        return printed;
    }

    private static boolean isOfBroker(HistoryEvent event) {
        return event.kind() == HistoryEvent.Kind.CLAIM
                && event.group().isEmpty()
                && BrokerEvent.brokerOf(event.subject(), "").isPresent();
    }

    private static Optional<List<String>> skips(HistoryEvent event, String defaultBroker) {
        return BrokerEvent.brokerOf(event.subject(), defaultBroker)
                .flatMap(broker ->
                        SkipNote.parse(event.group(), event.reason()).map(note -> List.of(note.inWords(broker))));
    }

    /** Only an event's first row has the reason. */
    private static List<String> lines(HistoryEvent event, Predicate<PositionKey> chosen) {
        String title = BrokerNote.title(event.kind().name(), event.reason())
                + (event.undoes() == 0 ? "" : " of " + event.undoes());
        List<String> lines = event.changes().stream()
                .filter(change -> chosen.test(change.key()))
                .map(change -> title + " " + ChangePlan.name(change.key()) + ": " + offset(change.before()) + " -> "
                        + offset(change.after()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (event.changes().isEmpty()) {
            lines.add((title + " " + event.group()).strip());
        }
        if (!lines.isEmpty()) {
            lines.set(
                    0,
                    Stream.of(lines.get(0), event.subject(), event.reason())
                            .filter(part -> !part.isEmpty())
                            .collect(Collectors.joining("; ")));
        }
        return lines;
    }

    private static String offset(Optional<Long> offset) {
        return offset.map(String::valueOf).orElse("none");
    }
}
