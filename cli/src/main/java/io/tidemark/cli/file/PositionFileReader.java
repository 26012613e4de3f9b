package io.tidemark.cli.file;

import io.tidemark.cli.connect.DefaultBroker;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetFile;
import io.tidemark.table.snapshot.OffsetFileLoader;
import io.tidemark.table.snapshot.RefusedEntries;
import io.tidemark.table.snapshot.RocketMqOffsets;
import io.tidemark.table.snapshot.SnapshotFormatException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads offset files of every {@linkplain FileFormat format}, which it detects from the content. */
public final class PositionFileReader {

    private final DefaultBroker defaultBroker;
    private final long heapBytes;

    /** @param defaultBroker the target cluster's default broker, which a file may refer to by name */
    public PositionFileReader(DefaultBroker defaultBroker) {
        this(defaultBroker, Runtime.getRuntime().maxMemory());
    }

    PositionFileReader(DefaultBroker defaultBroker, long heapBytes) {
        this.defaultBroker = defaultBroker;
        this.heapBytes = heapBytes;
    }

    /**
     * Reads a file, a pipe, or standard input for the path {@code -}.
     *
     * @param broker the broker of a RocketMQ broker's file and of CSV lines without a broker, or "" for the default one
     * @throws CommandFailedException the file as a whole is unusable, or names its brokers itself although one is given
     */
    public PositionFile read(Path path, String broker) throws IOException, CommandFailedException {
        return read(path, broker, false, false);
    }

    /** Reads like {@link #read(Path, String)}, but accepts a Tidemark file that fails its checksum. */
    public PositionFile readEdited(Path path, String broker) throws IOException, CommandFailedException {
        return read(path, broker, false, true);
    }

    /**
     * Reads like {@link #read(Path, String)}, but applies the broker only to a file that names no brokers itself. The
     * caller uses the broker to select among the positions of any other file.
     */
    public PositionFile readForSelection(Path path, String broker) throws IOException, CommandFailedException {
        return read(path, broker, true, false);
    }

    private PositionFile read(Path path, String broker, boolean selecting, boolean edited)
            throws IOException, CommandFailedException {
        Path name = InputFile.name(path);
        HeapBudget budget = new HeapBudget(heapBytes);
        try (InputFile input = InputFile.open(path, budget)) {
            if (!input.isJson()) {
                return new CsvPositions(defaultBroker, broker, selecting, budget).read(input);
            }
            budget.addJson(input.path(), true);
            Optional<PositionFile> unchecked = edited && broker.isEmpty()
                    ? EditedSnapshot.read(input.path(), defaultBroker::inPositions)
                    : Optional.empty();
            if (unchecked.isPresent()) {
                return unchecked.get();
            }
            OffsetFile file = new OffsetFileLoader().load(input.path());
            if (file instanceof OffsetFile.RocketMq rocketMq) {
                RocketMqOffsets offsets = rocketMq.offsets();
                List<Position> positions = positions(name, offsets.table(), broker);
                Baseline baseline =
                        ExportChecks.of(offsets.exportChecks().stream().mapToLong(Long::longValue));
                return new PositionFile(
                        FileFormat.rocketmq,
                        false,
                        positions,
                        offsets.rejected(),
                        offsets.notes(),
                        baseline,
                        input.written());
            }
            if (!broker.isEmpty() && !selecting) {
                throw new CommandFailedException(
                        ExitCode.USAGE,
                        name + " is a Tidemark file and names the broker of each position. Remove --broker.");
            }
            List<Position> positions = positions(name, file.table(), "");
            LoadedSnapshot snapshot = ((OffsetFile.Ours) file).snapshot();
            Baseline baseline = snapshot.origin().isExport()
                    ? new Baseline.NoEdit(snapshot.origin().clusterId())
                    : new Baseline.None();
            return new PositionFile(
                    FileFormat.tidemark,
                    true,
                    positions,
                    new RefusedEntries(),
                    List.of(),
                    baseline,
                    Optional.of(Instant.ofEpochMilli(snapshot.summary().timeMillis())));
        } catch (SnapshotFormatException e) {
            String remedy =
                    e.failsChecksum() && !edited ? ". If you edited it, use 'tidemark offsets import --edited'" : "";
            throw unusable(name, e.problem() + remedy, e);
        } catch (UnusableFileException e) {
            throw unusable(name, String.valueOf(e.getMessage()), e);
        }
    }

    private static CommandFailedException unusable(Path name, String problem, IOException cause) {
        return new CommandFailedException(ExitCode.FAILED, name + ": " + problem + ". The file was not used.", cause);
    }

    /**
     * Returns a broker's name as the cluster's position keys store it.
     *
     * @param called the broker's name in the file, or "" for the broker that the whole file belongs to
     */
    private String inPositions(String called, String ofFile) {
        return defaultBroker.inPositions(called.isEmpty() ? ofFile : called);
    }

    /** @param broker the broker to assign to rows that name none */
    private List<Position> positions(Path name, OffsetTable table, String broker) throws CommandFailedException {
        PositionsByRow positions = new PositionsByRow();
        // Positions that are created in order lie in order in memory, which speeds up every later pass over them.
        for (Map.Entry<String, OffsetRow> entry : SortedRows.of(table.freeze())) {
            String row = entry.getKey();
            OffsetRow offsets = entry.getValue();
            String named = RowKey.broker(row);
            String stored = inPositions(named, broker);
            String key = stored.equals(named) ? row : RowKey.of(stored, RowKey.topicAtGroup(row));
            for (int i = 0; i < offsets.size(); i++) {
                Position position = new Position(new PositionKey(key, offsets.queueId(i)), offsets.offset(i));
                if (!positions.add(position)) {
                    throw appearsTwice(name, position.key());
                }
            }
        }
        return positions.sorted();
    }

    private CommandFailedException appearsTwice(Path name, PositionKey key) {
        return new CommandFailedException(
                ExitCode.FAILED,
                name + " has offsets of its default broker and of " + defaultBroker.name()
                        + ", which is the default broker here: " + key
                        + " appears twice. The file was not used. Export one of them with --broker.");
    }
}
