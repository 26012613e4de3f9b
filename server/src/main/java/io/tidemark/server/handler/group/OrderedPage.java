package io.tidemark.server.handler.group;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;

/** One page of rows that are offered in cursor order. It takes whole rows until it is full. */
final class OrderedPage implements FrozenOffsets.RowTaker {

    private final ScanResponder responder;
    private final GroupOffsetsBody.Builder body = GroupOffsetsBody.builder();
    private long positions;
    private long bytes;

    /** Whether a row was left out because the page was full. */
    private boolean full;

    OrderedPage(ScanResponder responder) {
        this.responder = responder;
    }

    @Override
    public boolean take(String row, OffsetRow offsets) {
        boolean first = positions == 0;
        positions += offsets.size();
        bytes += PageRows.bytesMax(row, offsets);
        full = !first && (positions > CommitOffsetsBody.POSITIONS_MAX || bytes > responder.bodyBytesMax());
        if (full) {
            return false;
        }
        PageRows.add(body, row, offsets);
        return true;
    }

    /** Sends the page as the response. */
    void send() {
        responder.succeed(
                new PageResponseHeader(responder.revision(), responder.stale(), full).toFields(),
                body.build().encode());
    }
}
