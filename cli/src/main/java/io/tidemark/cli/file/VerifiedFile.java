package io.tidemark.cli.file;

import io.tidemark.cli.exit.FileFailure;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetFile;
import io.tidemark.table.snapshot.OffsetFileLoader;
import io.tidemark.table.snapshot.RocketMqOffsets;
import io.tidemark.table.snapshot.SnapshotFormatException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying an offset file or a history backup. Unknown values are null.
 *
 * @param writtenBy Tidemark or RocketMQ
 * @param positions the number of valid positions
 * @param problem what is wrong and where; null for a good file
 * @param notes further information for the user
 */
record VerifiedFile(
        String file,
        @Nullable String writtenBy,
        @Nullable String clusterId,
        @Nullable String nodeId,
        @Nullable Long index,
        @Nullable Long term,
        @Nullable String time,
        @Nullable Long positions,
        @Nullable String tableHash,
        @Nullable String problem,
        List<String> notes) {

    static final List<String> COLUMNS = List.of(
            "file", "writtenBy", "clusterId", "nodeId", "index", "term", "time", "positions", "tableHash", "problem");

    static VerifiedFile verify(Path path) {
        try {
            Optional<String> clusterId = HistoryFile.clusterIdOf(path);
            return clusterId.isPresent() ? verifyHistory(path, clusterId.get()) : verifyOffsets(path);
        } catch (IOException e) {
            return unusable(path, FileFailure.describe(e));
        }
    }

    private static VerifiedFile verifyHistory(Path path, String clusterId) throws IOException {
        HistoryFile.verify(path, clusterId);
        return new VerifiedFile(
                path.toString(),
                "Tidemark",
                clusterId,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(path + " is a backup of the history, for 'tidemark restore --history'."));
    }

    private static VerifiedFile verifyOffsets(Path path) throws IOException {
        HeapBudget budget = HeapBudget.ofJvm();
        try (InputFile input = InputFile.open(path, budget)) {
            budget.addJson(input.path(), false);
            OffsetFile file = new OffsetFileLoader().load(input.path());
            return file instanceof OffsetFile.Ours ours
                    ? ofTidemark(path, ours.snapshot())
                    : ofRocketMq(path, ((OffsetFile.RocketMq) file).offsets());
        } catch (SnapshotFormatException e) {
            return unusable(path, e.problem());
        }
    }

    private static VerifiedFile unusable(Path path, String problem) {
        return new VerifiedFile(path.toString(), null, null, null, null, null, null, null, null, problem, List.of());
    }

    void print(RowPrinter rows) throws IOException {
        rows.row(file, writtenBy, clusterId, nodeId, index, term, time, positions, tableHash, problem);
    }

    static VerifiedFile ofTidemark(Path path, LoadedSnapshot snapshot) {
        TableSummary summary = snapshot.summary();
        return new VerifiedFile(
                path.toString(),
                "Tidemark",
                snapshot.origin().clusterId(),
                snapshot.origin().nodeId(),
                summary.index(),
                summary.term(),
                Instant.ofEpochMilli(summary.timeMillis()).toString(),
                summary.positions(),
                HexFormat.of().toHexDigits(summary.hash()),
                null,
                List.of());
    }

    private static VerifiedFile ofRocketMq(Path path, RocketMqOffsets offsets) {
        List<String> notes = new ArrayList<>();
        notes.add(path + " has no checksum, like every RocketMQ file: a changed digit cannot be detected.");
        offsets.notes().forEach(note -> notes.add(path + ": " + note));
        notes.addAll(offsets.rejected().lines(path));
        long rejected = offsets.rejected().count();
        TableSummary summary = offsets.table().summary();
        return new VerifiedFile(
                path.toString(),
                "RocketMQ",
                null,
                null,
                null,
                null,
                null,
                summary.positions(),
                HexFormat.of().toHexDigits(summary.hash()),
                rejected == 0 ? null : rejected + " invalid entries",
                notes);
    }
}
