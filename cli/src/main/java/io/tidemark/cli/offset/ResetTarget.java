package io.tidemark.cli.offset;

import java.nio.file.Path;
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
            names = "--shift",
            paramLabel = "N",
            description = "Move by N messages: backwards if N is negative, but not below 0.")
    private @Nullable Long shift;

    @Option(
            names = "--from-file",
            paramLabel = "FILE",
            description = "Move to the offsets in a file: CSV as 'offsets export' writes it, or a consumerOffset.json.")
    private @Nullable Path fromFile;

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
