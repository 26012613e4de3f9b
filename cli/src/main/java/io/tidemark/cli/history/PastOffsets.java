package io.tidemark.cli.history;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.time.PastPoint;
import io.tidemark.cli.time.PastTimes;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The offsets that positions had at a point in the past.
 *
 * @param samples the newest known offset of each position that existed then
 * @param shortfall what the history lacks, or "" if it is complete
 */
public record PastOffsets(PastPoint point, List<OffsetSample> samples, String shortfall) {

    public PastOffsets {
        samples = List.copyOf(samples);
    }

    /**
     * Reads the selected positions of one group, or of all groups.
     *
     * @throws CommandFailedException if the point is in the future, or no selected position is known at that point
     */
    public static PastOffsets read(TidemarkClient client, PositionChoice choice, PastPoint point)
            throws TidemarkException, CommandFailedException {
        String group = choice.group().orElse("any group");
        HistoryResult<OffsetSample> result = choice.group().isPresent()
                ? point.read(client.history(), group)
                : point.readAllGroups(client.history(), choice.topic());
        if (point instanceof PastPoint.Revision asked && asked.revision() > result.revision()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "there is no " + point + "; the cluster is at revision " + result.revision()
                            + ". For a time, write for example " + PastTimes.FORMS + ".");
        }
        List<OffsetSample> samples = result.items().stream()
                .filter(sample -> sample.offset().isPresent() && choice.matches(sample.key()))
                .sorted(Comparator.comparing(OffsetSample::key))
                .toList();
        String shortfall = result.complete() ? "" : result.describeGap("as of " + point);
        if (samples.isEmpty()) {
            throw result.complete()
                    ? new CommandFailedException(
                            ExitCode.NOT_FOUND, "no such position of " + group + " is recorded as of " + point + ".")
                    : new CommandFailedException(
                            ExitCode.FAILED, shortfall + " It has no offsets of " + group + " for that point.");
        }
        return new PastOffsets(
                point,
                samples,
                shortfall.isEmpty()
                        ? ""
                        : shortfall + " Positions may be missing, and offsets may be much older than that point.");
    }

    /** Returns a time at which the positions had at least these offsets, if one is known. */
    public Optional<Instant> time() {
        return point instanceof PastPoint.Time at
                ? Optional.of(at.time())
                : samples.stream().flatMap(sample -> sample.time().stream()).max(Comparator.naturalOrder());
    }

    /** Returns the offsets as positions. */
    public List<Position> positions() {
        return samples.stream()
                .map(sample -> new Position(sample.key(), sample.offset().orElseThrow()))
                .toList();
    }
}
