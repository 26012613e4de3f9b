package io.tidemark.server.handler.group;

import io.tidemark.core.offset.OffsetRow;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.ListOffsetsRequestHeader;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.TableAnswer;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;

/**
 * Handles {@code LIST_OFFSETS}: returns all positions, in pages of whole rows. The cost of a page depends on its size,
 * not on the size of the table.
 */
public final class ListOffsetsHandler implements RequestHandler {

    private final TableScans scans;

    public ListOffsetsHandler(TableScans scans) {
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ListOffsetsRequestHeader header = ListOffsetsRequestHeader.from(request.extFields());
        scans.submit(exchange, header.consistency(), new Page(header.after(), scans.bodyBytesMax()));
    }

    /** Collects rows until the page is full. */
    private static final class Page implements TableScan {

        private final String after;
        private final long bytesMax;
        private final GroupOffsetsBody.Builder body = GroupOffsetsBody.builder();

        private long positions;
        private long bytes;

        /** Whether a row was left out because the page was full. */
        private boolean full;

        Page(String after, long bytesMax) {
            this.after = after;
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean looksAtEveryRow() {
            return false;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            throw new IllegalStateException("a page reads its rows in answer(), but was passed row=" + row);
        }

        @Override
        public void answer(TableAnswer answer) {
            answer.table().forEachRowAfter(after, this::take);
            answer.succeed(
                    new PageResponseHeader(answer.revision(), answer.stale(), full).toFields(),
                    body.build().encode());
        }

        private boolean take(String row, OffsetRow offsets) {
            boolean first = positions == 0;
            positions += offsets.size();
            bytes += PageRows.bytesMax(row, offsets);
            full = !first && (positions > CommitOffsetsBody.POSITIONS_MAX || bytes > bytesMax);
            if (full) {
                return false;
            }
            PageRows.add(body, row, offsets);
            return true;
        }
    }
}
