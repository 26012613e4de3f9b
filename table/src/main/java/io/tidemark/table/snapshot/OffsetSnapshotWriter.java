package io.tidemark.table.snapshot;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenClaim;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.PackedRows;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * Writes a frozen table as {@code consumerOffset.json}, in strict JSON that a RocketMQ broker can load. Output is
 * streamed from a {@linkplain PackedRows packed copy} of the rows. {@link OffsetSnapshotLoader}
 * reads the file. Thread-safe.
 *
 * <pre>
 * {
 * "dataVersion":{"counter":C,"stateVersion":0,"timestamp":T},
 * "offsetTable":{                                                the default broker's rows, a line each
 * "topic@group":{"0":10,"1":20}
 * },
 * "tidemark":{"format":F,"clusterId":"…","nodeId":"…","index":I,"term":R,"time":T,
 *             "positions":P,"tableHash":"16 hex digits","brokers":{      (all on one line)
 * "broker-b":{
 * "topic@group":{"0":7}
 * }
 * },"held":{                                                     held positions of all brokers, if there are any
 * "topic@group@broker-b":{"0":7}
 * },"claims":{                                                   see {@link ClaimsText}; only if there are any
 * },"moved":[                                                    see {@link MovedText}; only if any time is known
 * ],"bookmarks":{                                                see {@link BookmarksText}; only if there are any
 * },"groupClaims":{                                              see {@link GroupClaimsText}; only if there are any
 * }},
 * "crc32c":"8 hex digits"}                                       the trailer, see {@link SnapshotTrailer}
 * </pre>
 */
public final class OffsetSnapshotWriter {

    /**
     * Writes and fsyncs the file, overwriting any existing one. The caller must rename it and fsync the directory.
     *
     * @throws IOException if writing fails; a partial file may remain, which the loader rejects if it has no trailer
     */
    public SnapshotFile write(FrozenOffsets offsets, SnapshotOrigin origin, Path path) throws IOException {
        return write(offsets, origin, path, () -> {});
    }

    /** Like {@link #write}, and releases the view once its rows are copied. */
    public SnapshotFile writeAndRelease(FrozenOffsets offsets, SnapshotOrigin origin, Path path) throws IOException {
        try {
            return write(offsets, origin, path, offsets::release);
        } finally {
            offsets.release();
        }
    }

    private SnapshotFile write(FrozenOffsets offsets, SnapshotOrigin origin, Path path, Runnable afterReading)
            throws IOException {
        try (ChecksummedOutput file = ChecksummedOutput.create(path);
                OffsetJsonWriter json = new OffsetJsonWriter(file)) {
            PackedRows rows = PackedRows.of(offsets);
            afterReading.run();
            writeMembers(offsets, rows, origin, json);
            json.flush();
            file.write(',');
            file.write('\n');
            int crc32c = file.crc32c();
            file.write(SnapshotTrailer.encode(crc32c));
            file.force();
            return new SnapshotFile(path, file.bytes(), crc32c);
        }
    }

    /**
     * Writes {@code dataVersion} and {@code offsetTable} of the default broker: what a RocketMQ slave reads from
     * GET_ALL_CONSUMER_OFFSET (43) as a ConsumerOffsetSerializeWrapper.
     *
     * @param body the destination, which is neither flushed nor closed
     * @param bytesMax the maximum output size, in bytes
     * @throws OffsetTableTooLargeException as soon as the output would exceed {@code bytesMax}; partial output may have
     *     been written
     */
    public void writeOffsetTable(FrozenOffsets offsets, OutputStream body, long bytesMax) throws IOException {
        TableSummary summary = offsets.summary();
        try (OffsetJsonWriter json = new OffsetJsonWriter(new BoundedOutput(body, bytesMax, summary.positions()))) {
            writeRocketMqMembers(offsets, json);
            json.end();
        }
    }

    /** Writes as {@link #writeOffsetTable} does, without a limit, and adds the {@link RocketMqOffsets#exportChecks}. */
    public void writeExport(FrozenOffsets offsets, long[] exportChecks, OutputStream body) throws IOException {
        try (OffsetJsonWriter json = new OffsetJsonWriter(body)) {
            writeRocketMqMembers(offsets, json);
            json.member(RocketMqOffsets.EXPORT_CHECKS, exportChecks);
            json.end();
        }
    }

    private static void writeRocketMqMembers(FrozenOffsets offsets, OffsetJsonWriter json) throws IOException {
        json.startRoot();
        json.dataVersion(offsets.summary());
        json.startTable("offsetTable");
        offsets.<IOException>forEachRow((row, positions) -> {
            if (RowKey.broker(row).isEmpty()) {
                json.row(row, positions);
            }
        });
        json.end();
    }

    /** Writes all members except the trailer, and leaves the root object open. */
    private void writeMembers(FrozenOffsets offsets, PackedRows rows, SnapshotOrigin origin, OffsetJsonWriter json)
            throws IOException {
        TableSummary summary = offsets.summary();
        TableSections sections = new TableSections(rows, summary);
        WrittenPositions written = sections.written();

        json.startRoot();
        json.dataVersion(summary);
        json.startTable("offsetTable");
        sections.writeRows("", json);
        json.end();

        json.startLine("tidemark");
        json.member("format", SnapshotFormat.of(summary.formatLevel(), sections.hasHeld()));
        json.member("clusterId", origin.clusterId());
        json.member("nodeId", origin.nodeId());
        json.member("index", summary.index());
        json.member("term", summary.term());
        json.member("time", summary.timeMillis());
        json.member("positions", summary.positions());
        json.member("tableHash", HexFormat.of().toHexDigits(summary.hash()));
        json.startTable("brokers");
        for (String broker : sections.namedBrokers()) {
            json.startTable(broker);
            sections.writeRows(broker, json);
            json.end();
        }
        json.endWithinLine();
        sections.writeHeld(json);
        List<FrozenClaim> claims = offsets.claims();
        if (!claims.isEmpty()) {
            ClaimsText.write(claims, json);
            claims.forEach(written::add);
        }
        if (summary.formatLevel() >= FormatLevel.HISTORY) {
            sections.writeMoved(json);
            BookmarksText.write(offsets, json, written);
            GroupClaimsText.write(offsets.groupClaims(), json, written);
        }
        json.end();
        written.requireAll(summary);
    }
}
