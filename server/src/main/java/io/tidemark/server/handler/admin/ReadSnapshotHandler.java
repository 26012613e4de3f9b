package io.tidemark.server.handler.admin;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.SnapshotPartHeader;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.SnapshotPartListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.ResponsePermits;
import io.tidemark.server.request.StoreFailures;

/**
 * Handles {@code READ_SNAPSHOT}: returns the whole table as a snapshot file, in parts of about 1 MiB. Only a few parts
 * are in flight at a time, because each stays in memory until the client has read it.
 */
public final class ReadSnapshotHandler implements RequestHandler {

    private static final int PARTS_MAX = 8;

    private final OffsetStore store;
    private final Runnable backedUp;
    private final ResponsePermits permits = new ResponsePermits(PARTS_MAX, "snapshot parts");

    public ReadSnapshotHandler(OffsetStore store, Runnable backedUp) {
        this.backedUp = backedUp;
        this.store = store;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ReadSnapshotRequestHeader header = ReadSnapshotRequestHeader.from(request.extFields());
        if ("true".equals(request.extFields().get(FieldName.BACKED_UP))) {
            backedUp.run();
            exchange.succeed(AnswerHeader.success(header.revision()).toFields());
            return;
        }
        if (header.formatLevelMax() < FormatLevel.NEWEST) {
            exchange.fail(
                    ErrorKind.REFUSED,
                    "formatLevelMax=" + header.formatLevelMax() + ", but a backup has format level "
                            + FormatLevel.NEWEST + "; take it with the command or client of the nodes' release");
            return;
        }
        if (!permits.admit(exchange)) {
            return;
        }
        if (header.revision() == ReadSnapshotRequestHeader.NEW) {
            store.beginCopy(new Responder(exchange));
        } else {
            store.continueCopy(header.revision(), header.from(), new Responder(exchange));
        }
    }

    /** Sends the part as the response. */
    private record Responder(RequestExchange exchange) implements SnapshotPartListener {

        @Override
        public void read(long revision, long fileBytes, byte[] part) {
            exchange.succeed(new SnapshotPartHeader(revision, fileBytes).toFields(), part);
        }

        @Override
        public void failed(StoreFailure failure) {
            StoreFailures.respond(exchange, failure);
        }
    }
}
