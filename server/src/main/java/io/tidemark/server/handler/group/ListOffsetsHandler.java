package io.tidemark.server.handler.group;

import io.tidemark.core.protocol.ListOffsetsRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.TableLookup;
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
        TableLookup lookup = responder -> {
            OrderedPage page = new OrderedPage(responder);
            responder.table().forEachRowAfter(header.after(), page);
            page.send();
        };
        scans.submit(exchange, header.consistency(), lookup);
    }
}
