package io.tidemark.cli.file;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.RocketMqOffsetMerger;
import io.tidemark.table.snapshot.RocketMqOffsetMerger.Precedence;
import io.tidemark.table.snapshot.SnapshotFormatException;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;

/** Positions read from a cluster for export. The file is written completely or not at all. */
public final class ExportedPositions {

    private static final int BUFFER_BYTES = 65_536;

    private final FrozenOffsets table;
    private final SnapshotOrigin origin;

    /** The broker of the rows whose broker's name was dropped, or "". */
    private final String broker;

    private ExportedPositions(FrozenOffsets table, SnapshotOrigin origin, String broker) {
        this.broker = broker;
        this.table = table;
        this.origin = origin;
    }

    /**
     * Reads the selected positions.
     *
     * @param format the file's format. A RocketMQ file has no broker names, so the selected broker's name is dropped
     */
    public static ExportedPositions read(
            TidemarkClient client, Terminal terminal, PositionChoice choice, FileFormat format)
            throws TidemarkException {
        boolean nameless = format == FileFormat.rocketmq;
        OffsetTable.Builder table = new OffsetTable.Builder();
        PresentOffsets present = new PresentOffsets(client, terminal);
        long revision = present.forEach(choice, position -> {
            String key = position.key().row();
            String row = nameless ? RowKey.topicAtGroup(key) : key;
            int queueId = position.key().queueId();
            table.put(row, queueId, position.offset());
            if (position.held() && !table.hold(row, queueId, position.offset())) {
                throw new IllegalStateException("cannot hold a position that was just inserted: " + position);
            }
        });
        long term = client.clusterStatus().leader().map(NodeStatusBody::term).orElse(0L);
        // RocketMQ adopts a file only if its version counter (here, the command count) exceeds its own. The current
        // time in milliseconds exceeds any broker's count of changes.
        long now = System.currentTimeMillis();
        return new ExportedPositions(
                table.build(revision, term, now, now).freeze(),
                SnapshotOrigin.export(present.clusterId(), choice.isAll()),
                nameless ? choice.broker().orElse("") : "");
    }

    /** Returns the number of positions. */
    public long size() {
        return table.summary().positions();
    }

    /** Writes the positions and returns their number. */
    public long write(ExportTarget target, FileFormat format) throws IOException, CommandFailedException {
        return target.write(part -> {
            switch (format) {
                case csv -> writeCsv(part);
                case rocketmq -> writeRocketMq(part);
                case tidemark -> new OffsetSnapshotWriter().write(table, origin, part);
            }
            return size();
        });
    }

    /** Writes a copy of a broker's file with these positions merged into it. */
    public RocketMqOffsetMerger.Result merge(Path brokerFile, Precedence precedence, ExportTarget target)
            throws IOException, CommandFailedException {
        HeapBudget budget = HeapBudget.ofJvm();
        Path name = InputFile.name(brokerFile);
        try (InputFile input = InputFile.open(brokerFile, budget)) {
            budget.addJson(input.path(), false);
            return target.write(part -> {
                try (OutputStream out = Files.newOutputStream(part)) {
                    return new RocketMqOffsetMerger(table, precedence).merge(input.path(), out);
                }
            });
        } catch (SnapshotFormatException e) {
            throw notMerged(name, e.problem(), e);
        } catch (UnusableFileException e) {
            throw notMerged(name, String.valueOf(e.getMessage()), e);
        }
    }

    private static CommandFailedException notMerged(Path name, String problem, IOException cause) {
        return new CommandFailedException(ExitCode.FAILED, name + ": " + problem + ". Nothing was written.", cause);
    }

    /** Writes the positions ordered by topic, group, broker and queue. A valid name never needs quotes. */
    private void writeCsv(Path path) throws IOException {
        OutputStream file = Files.newOutputStream(path);
        try (OutputStream out = new BufferedOutputStream(file, BUFFER_BYTES)) {
            out.write((String.join(",", CsvPositions.COLUMNS) + "," + CsvColumn.exportCheck + "\n")
                    .getBytes(StandardCharsets.UTF_8));
            for (Map.Entry<String, OffsetRow> row : SortedRows.of(table)) {
                out.write(csvLines(row.getKey(), row.getValue()).getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new IOException(path + " cannot be written: is the disk full?", e);
        }
    }

    private String csvLines(String row, OffsetRow offsets) {
        String names = RowKey.broker(row) + ',' + RowKey.topic(row) + ',' + RowKey.group(row) + ',';
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < offsets.size(); i++) {
            lines.append(names)
                    .append(offsets.queueId(i))
                    .append(',')
                    .append(offsets.offset(i))
                    .append(',')
                    .append(ExportChecks.cell(
                            check(row, offsets, i), row, table.summary().timeMillis()))
                    .append('\n');
        }
        return lines.toString();
    }

    private long check(String row, OffsetRow offsets, int i) {
        return ExportChecks.check(origin.clusterId(), row, offsets.queueId(i), offsets.offset(i));
    }

    private void writeRocketMq(Path path) throws IOException {
        LongStream.Builder checks = LongStream.builder();
        table.<RuntimeException>forEachRow((row, offsets) -> {
            String key = RowKey.of(broker, row);
            for (int i = 0; i < offsets.size(); i++) {
                checks.add(check(key, offsets, i));
            }
        });
        try (OutputStream out = Files.newOutputStream(path)) {
            new OffsetSnapshotWriter().writeExport(table, checks.build().toArray(), out);
        }
    }
}
