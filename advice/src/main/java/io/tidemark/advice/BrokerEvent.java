package io.tidemark.advice;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tidemark.core.protocol.verdict.FailoverNote;
import io.tidemark.core.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One row of a broker's history. A failover joins the new master's claim, its note and its later counts.
 *
 * @param kind "claim", "forget", or the kind of the note
 * @param failover null unless this is a promotion, a restart, or a gain that follows neither
 * @param upperBound whether fewer repeats may have been avoided than {@code failover} says
 * @param detail what the headline leaves out, or ""
 */
public record BrokerEvent(
        long revision,
        long timeMillis,
        String broker,
        String kind,
        @Nullable FailoverNote failover,
        boolean upperBound,
        String detail) {
    // The two forms of a subject. The history stores and filters by them, so they are keys that can never change.
    private static final String NAMED = "broker ";
    private static final String UNNAMED = "the default broker";

    /** An event of the history. */
    public record Source(long revision, long timeMillis, String broker, String reason) {}

    /** Returns the subject of a broker's events; "" is the default broker. */
    public static String subjectOf(String broker) {
        return broker.isEmpty() ? UNNAMED : NAMED + broker;
    }

    /** Returns the broker that an event's subject names, if it names one. */
    public static Optional<String> brokerOf(String subject, String defaultBroker) {
        return subject.startsWith(NAMED)
                ? Optional.of(subject.substring(NAMED.length()))
                : Optional.of(defaultBroker).filter(name -> subject.equals(UNNAMED));
    }

    /** Joins events into rows. Both lists have the newest first, and a failover has the revision of its note. */
    public static List<BrokerEvent> join(List<Source> events) {
        NavigableMap<Long, BrokerEvent> rows = new TreeMap<>();
        Map<String, BrokerEvent> claims = new HashMap<>();
        Map<String, BrokerNote> claimNotes = new HashMap<>();
        Map<String, BrokerEvent> failovers = new HashMap<>();
        for (int i = events.size() - 1; i >= 0; i--) {
            BrokerNote parsed = BrokerNote.parseStored(events.get(i).reason());
            BrokerEvent row = of(events.get(i), parsed);
            FailoverNote note = row.failover;
            if (row.kind.equals("claim")) {
                claims.put(row.broker, row);
                // A master that follows one without the plug-in has a new epoch, but may send no note.
                if (!parsed.equals(claimNotes.put(row.broker, parsed))) {
                    failovers.remove(row.broker);
                }
            } else if (note != null) {
                BrokerEvent claim = claims.remove(row.broker);
                if (claim != null
                        && !note.event().isEmpty()
                        && Objects.requireNonNull(claimNotes.get(row.broker))
                                .fact("master")
                                .equals(note.master())) {
                    rows.remove(claim.revision);
                }
                row = failovers.merge(row.broker, row, BrokerEvent::followedBy);
            } else if (row.kind.equals("observed") && parsed.fact("repeats").equals("0")) {
                continue; // a released observer's note on a start that replaced no master
            }
            rows.put(row.revision, row);
        }
        return List.copyOf(rows.descendingMap().values());
    }

    private static BrokerEvent of(Source event, BrokerNote note) {
        FailoverNote failover = note.failover().orElse(null);
        boolean saysNoMore = failover != null
                && (failover.outcome().equals("protected")
                        || (failover.isObserved() && !note.fact("estimate").equals("none")));
        String detail = note.isClaim() ? note.sentence() : saysNoMore ? "" : Words.sentence(note.sentence());
        return new BrokerEvent(
                event.revision(),
                event.timeMillis(),
                event.broker(),
                note.isClaim() ? "claim" : note.kind(),
                failover,
                note.isUpperBound(),
                detail);
    }

    /** Returns this row with the counts of the next if they belong to it, and otherwise the next. */
    private BrokerEvent followedBy(BrokerEvent next) {
        FailoverNote own = Objects.requireNonNull(failover);
        FailoverNote more = Objects.requireNonNull(next.failover);
        if (!more.event().isEmpty() || !more.master().equals(own.master()) || more.isObserved() != own.isObserved()) {
            return next;
        }
        FailoverNote sum = new FailoverNote(
                own.event(),
                own.from(),
                own.master(),
                own.outcome(),
                own.repeats() + more.repeats(),
                own.skips() + more.skips());
        return new BrokerEvent(revision, timeMillis, broker, kind, sum, upperBound, detail);
    }

    /** Returns the event as one plain sentence, such as "broker-a failed over from A to B; Tidemark avoided 24 repeated messages". */
    @JsonProperty
    public String headline() {
        if (failover == null) {
            return broker
                    + (kind.equals("claim")
                            ? " attached"
                            : kind.equals("forget") ? " was forgotten" : " reported " + kind);
        }
        String what = switch (failover.event()) {
            case "" -> " served consumers at ";
            case "restart" -> " restarted at ";
            default -> " failed over from " + failover.from() + " to ";
        };
        return broker + what + failover.master() + "; " + gain(List.of(this));
    }

    /** Returns the number of messages that consumers did skip, because the broker only observed. */
    public long skipped() {
        return failover != null && failover.isObserved() ? failover.skips() : 0;
    }

    public String inWords() {
        return (headline() + (kind.equals("claim") && !detail.isEmpty() ? ": " : ". ") + detail).strip();
    }

    /** Returns a sentence for each mode in which there have been several failovers. */
    static String totals(List<BrokerEvent> failovers) {
        return failovers.stream()
                .collect(Collectors.partitioningBy(
                        row -> Objects.requireNonNull(row.failover).isObserved()))
                .entrySet()
                .stream()
                .filter(mode -> mode.getValue().size() > 1)
                .map(mode -> (mode.getKey() ? "Total while observing: " : "Total in the full mode: ")
                        + gain(mode.getValue()) + ".")
                .collect(Collectors.joining(" "));
    }

    private static String gain(List<BrokerEvent> rows) {
        List<FailoverNote> notes =
                rows.stream().map(row -> Objects.requireNonNull(row.failover)).toList();
        long skips = notes.stream().mapToLong(FailoverNote::skips).sum();
        return (notes.get(0).isObserved() ? "the full mode would have avoided " : "Tidemark avoided ")
                + (rows.stream().anyMatch(BrokerEvent::upperBound) ? "up to " : "")
                + Words.count(notes.stream().mapToLong(FailoverNote::repeats).sum(), "repeated message")
                + (skips == 0 ? "" : " and " + Words.count(skips, "skipped message"));
    }
}
