package io.tidemark.cli.file;

import io.tidemark.client.Operation;
import io.tidemark.core.offset.Position;
import io.tidemark.table.snapshot.RefusedEntries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of an offset file.
 *
 * @param format how it was written
 * @param namesBrokers whether the file itself names the broker of each position
 * @param positions each position once, ordered by broker, topic, group and queue
 * @param rejected the invalid entries
 * @param notes how the file was interpreted, and which valid parts were left out
 * @param baseline what the file shows about its positions before any edits
 * @param asOf a time at or after which the file got its offsets; empty if it comes from a pipe, and does not say
 */
public record PositionFile(
        FileFormat format,
        boolean namesBrokers,
        List<Position> positions,
        RefusedEntries rejected,
        List<String> notes,
        Baseline baseline,
        Optional<Instant> asOf) {

    public PositionFile {
        positions = List.copyOf(positions);
        notes = List.copyOf(notes);
    }

    /** Returns the operation with which to check a change to the file's offsets. */
    public Operation toCheck(Operation operation) {
        return asOf.map(operation::withOffsetsAsOf).orElse(operation);
    }

    /** Returns the notes and the invalid entries as lines for the user, each starting with the file's name. */
    public List<String> messages(Path path) {
        Path name = InputFile.name(path);
        Stream<String> empty =
                positions.isEmpty() && rejected.count() == 0 ? Stream.of("it has no positions") : Stream.empty();
        return Stream.concat(
                        Stream.concat(notes.stream(), empty).map(note -> name + ": " + note),
                        rejected.lines(name).stream())
                .toList();
    }
}
