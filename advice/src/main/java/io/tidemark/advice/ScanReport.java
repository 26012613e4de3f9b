package io.tidemark.advice;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tidemark.core.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a pilot would report, as far as stock brokers tell it.
 *
 * @param gain "yes", "no" or "unknown": whether the site gains from Tidemark
 * @param brokers those that repeat most first, like {@code groups}
 * @param unseen what the scan could not read, or leaves out of its figures
 */
public record ScanReport(
        String gain,
        String conclusion,
        long periodMillis,
        List<Broker> brokers,
        List<Group> groups,
        List<Loss> losses,
        List<String> unseen) {

    /** What no scan can see. */
    public static final String LIMITS =
            "A scan does not see the repeats of delayed, timer and transactional messages, past failovers,"
                    + " or the settings that limit the full mode. A pilot does.";

    /** A slave may copy its master's offsets only this often. */
    private static final long PERIOD_MILLIS_MIN = 60_000;

    private static final String PILOT = " Next, follow docs/get-started.md.";

    /** The messages that consumers would receive twice if the master died and they restarted: at the scan's end, on average, and at most. */
    public record Messages(long now, long mean, long peak) {}

    /** The figures of a broker without slaves are estimates. */
    public record Broker(
            String broker,
            String release,
            int slaves,
            @JsonUnwrapped Messages repeats) {}

    public record Group(
            String group, String broker, @JsonUnwrapped Messages repeats) {}

    /**
     * Draws the conclusion from the scanned brokers.
     *
     * @param failures one sentence for each broker that could not be read throughout
     */
    public static ScanReport of(long periodMillis, List<ScannedBroker> scanned, List<String> failures) {
        List<ScannedBroker> sampled =
                scanned.stream().filter(ScannedBroker::hasSamples).toList();
        List<Broker> brokers = sampled.stream()
                .map(ScannedBroker::total)
                .sorted(Comparator.comparingLong(broker -> -broker.repeats().mean()))
                .toList();
        List<Loss> losses =
                Loss.of(scanned.stream().map(broker -> broker.replicas).toList());
        List<String> unseen = Stream.concat(
                        failures.stream(), sampled.stream().flatMap(broker -> broker.unseen().stream()))
                .toList();
        Advice verdict = conclude(
                periodMillis, brokers, losses, sampled.stream().anyMatch(ScannedBroker::hasMoved), failures.isEmpty());
        return new ScanReport(
                verdict.gain(),
                verdict.text(),
                periodMillis,
                brokers,
                sampled.stream()
                        .flatMap(broker -> broker.groups().stream())
                        .sorted(Comparator.<Group>comparingLong(
                                        group -> -group.repeats().mean())
                                .thenComparing(Group::group))
                        .toList(),
                losses,
                unseen);
    }

    private record Advice(String gain, String text) {}

    private static Advice conclude(
            long periodMillis, List<Broker> brokers, List<Loss> losses, boolean hasMoved, boolean isComplete) {
        String prevention = Conclusion.prevention(losses);
        Broker gaining = brokers.stream()
                .filter(broker -> !Conclusion.isLittle(
                        broker.repeats().mean(), broker.repeats().peak(), broker.slaves() == 0))
                .findFirst()
                .orElse(null);
        if (!prevention.isEmpty()) {
            return new Advice("yes", "This site gains from Tidemark: it " + prevention + PILOT);
        } else if (gaining != null) {
            return new Advice(
                    "yes",
                    "This site gains from Tidemark: if the master of " + gaining.broker()
                            + " dies and its consumers restart, they get about "
                            + Words.count(gaining.repeats().mean(), "message") + " twice, and up to "
                            + Words.number(gaining.repeats().peak()) + "." + PILOT);
        } else if (!isComplete) {
            return new Advice(
                    "unknown",
                    "There is no conclusion yet, because some brokers were not read. Remove the causes, and scan again.");
        } else if (periodMillis < PERIOD_MILLIS_MIN) {
            return new Advice(
                    "unknown",
                    "There is no conclusion yet, because a scan of less than a minute can miss the worst moment. Scan for longer.");
        } else if (!hasMoved) {
            return new Advice(
                    "unknown",
                    "There is no conclusion yet, because no group consumed a message. Scan again in the busiest hour.");
        }
        return new Advice(
                "no",
                "At this load, the site does not need Tidemark: a master's death repeats up to about "
                        + Words.count(
                                brokers.stream()
                                        .mapToLong(broker -> broker.repeats().peak())
                                        .max()
                                        .orElse(0),
                                "message")
                        + "."
                        + Conclusion.remedies(losses));
    }
}
