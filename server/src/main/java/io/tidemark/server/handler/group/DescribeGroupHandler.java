package io.tidemark.server.handler.group;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.DescribeGroupRequestHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Handles {@code DESCRIBE_GROUP}: returns a group's positions on all brokers, in pages of whole rows. */
public final class DescribeGroupHandler implements RequestHandler {

    private final TableScans scans;

    public DescribeGroupHandler(TableScans scans) {
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        DescribeGroupRequestHeader header = DescribeGroupRequestHeader.from(request.extFields());
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        scans.submit(exchange, header.consistency(), new PageScan(group, header.after(), scans.bodyBytesMax()));
    }

    /** Collects the first rows after a key. Rows arrive unordered, so a new row may evict the last one. */
    private static final class PageScan implements TableScan {

        private final String group;
        private final String after;
        private final long bytesMax;

        private final NavigableMap<String, OffsetRow> rows = new TreeMap<>();
        private long positions;
        private long bytes;

        /** The smallest evicted key. A page has no gaps, so it cannot include any later row. */
        private @Nullable String end;

        private boolean groupExists;

        PageScan(String group, String after, long bytesMax) {
            this.group = group;
            this.after = after;
            this.bytesMax = bytesMax;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            if (!RowKey.isOfGroup(row, group)) {
                return;
            }
            groupExists = true;
            if (row.compareTo(after) <= 0 || (end != null && row.compareTo(end) >= 0)) {
                return;
            }
            rows.put(row, offsets);
            count(row, offsets, 1);
            while (rows.size() > 1 && (positions > CommitOffsetsBody.POSITIONS_MAX || bytes > bytesMax)) {
                Map.Entry<String, OffsetRow> last = rows.pollLastEntry();
                count(last.getKey(), last.getValue(), -1);
                end = last.getKey();
            }
        }

        private void count(String row, OffsetRow offsets, int times) {
            positions += (long) times * offsets.size();
            bytes += times * PageRows.bytesMax(row, offsets);
        }

        @Override
        public void respond(ScanResponder responder) {
            if (!groupExists) {
                responder.missing(ErrorKind.NOT_FOUND, "the group has no positions");
                return;
            }
            GroupOffsetsBody.Builder body = GroupOffsetsBody.builder();
            rows.forEach((row, offsets) -> PageRows.add(body, row, offsets));
            responder.succeed(
                    new PageResponseHeader(responder.revision(), responder.stale(), end != null).toFields(),
                    body.build().encode());
        }
    }
}
