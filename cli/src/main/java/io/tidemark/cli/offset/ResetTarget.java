package io.tidemark.cli.offset;

import io.tidemark.cli.time.Durations;
import io.tidemark.cli.time.PastPoint;
import io.tidemark.cli.time.PastTimes;
import io.tidemark.client.BrokerQueues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The target of a reset. Exactly one option is given. The fields are nullable because picocli would treat an
 * {@code Optional} field as given.
 */
final class ResetTarget {

    @Option(names = "--to-offset", paramLabel = "N", description = "Move every position to this offset.")
    private @Nullable Long toOffset;

    @Option(
            names = {"--shift", "--shift-by"},
            paramLabel = "N",
            description = "Move by N messages: backwards if N is negative, but not below 0.")
    private @Nullable Long shift;

    @Option(
            names = "--from-file",
            paramLabel = "FILE",
            description = "Move to the offsets in a file: CSV as 'offsets export' writes it, or a consumerOffset.json.")
    private @Nullable Path fromFile;

    @Option(
            names = "--as-of",
            paramLabel = "WHEN",
            converter = PastPoint.Converter.class,
            preprocessor = PastTimes.Unquoted.class,
            description = "Move to where the group was at a revision or a time: " + PastTimes.FORMS + ".")
    private @Nullable PastPoint asOf;

    @Option(names = "--to-bookmark", paramLabel = "NAME", description = "Move to the offsets in a bookmark.")
    private @Nullable String toBookmark;

    @Option(
            names = "--to-datetime",
            paramLabel = "TIME",
            converter = PastTimes.class,
            preprocessor = PastTimes.Unquoted.class,
            description = "Move to the first message stored at or after this time. A time without a zone is local.")
    private @Nullable Instant toDatetime;

    @Option(
            names = "--by-duration",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description = "Like --to-datetime, for the time this long ago: 90m or PT90M.")
    private @Nullable Duration byDuration;

    @Option(names = "--to-earliest", description = "Move to the oldest message that the broker still has.")
    private boolean toEarliest;

    @Option(names = "--to-latest", description = "Move to the end of the queue, which skips all unread messages.")
    private boolean toLatest;

    Optional<PastPoint> asOf() {
        return Optional.ofNullable(asOf);
    }

    Optional<String> toBookmark() {
        return Optional.ofNullable(toBookmark);
    }

    /** Returns the target if only a broker knows its offset. */
    Optional<QueueTarget> inQueue() {
        if (toEarliest) {
            return Optional.of(new QueueTarget("--to-earliest", "the start of each queue", false, BrokerQueues::start));
        } else if (toLatest) {
            return Optional.of(new QueueTarget("--to-latest", "the end of each queue", false, BrokerQueues::end));
        } else if (byDuration != null) {
            return Optional.of(QueueTarget.at(
                    "--by-duration",
                    Instant.now().truncatedTo(ChronoUnit.MILLIS).minus(byDuration)));
        }
        return Optional.ofNullable(toDatetime).map(time -> QueueTarget.at("--to-datetime", time));
    }

    /** Returns why a later run may compute other targets, or empty if they are fixed. */
    Optional<String> variation() {
        if (asOf != null) {
            return Optional.of(
                    "it reads the history again, which may then give an older offset for a position that has moved. A relative time moves too");
        } else if (shift != null) {
            return Optional.of("it shifts the offsets that the positions have then");
        } else if (byDuration != null) {
            return Optional.of("it counts the duration back from that moment");
        }
        return toLatest ? Optional.of("it also skips the messages that arrive until then") : Optional.empty();
    }

    boolean isLatest() {
        return toLatest;
    }

    Optional<Path> fromFile() {
        return Optional.ofNullable(fromFile);
    }

    /** Returns the offset of {@code --to-offset}, which also applies to queues without a position. */
    Optional<Long> toOffset() {
        return Optional.ofNullable(toOffset);
    }

    /** Returns the new offset for a position at the given offset. */
    long from(long offset) {
        if (toOffset != null) {
            return toOffset;
        }
        long by = Objects.requireNonNull(shift, "shift");
        return by > Long.MAX_VALUE - offset ? Long.MAX_VALUE : Math.max(0, offset + by);
    }
}
