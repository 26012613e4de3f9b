package io.tidemark.server.handler.admin;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.SnapshotListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import java.util.List;

/**
 * Handles the requests that make this node write consumerOffset.json now: {@code WRITE_SNAPSHOT}, and RocketMQ's
 * request 355. A broker exports its RocksDB configurations on 355; Tidemark has only one of them, the consumer offsets.
 */
public final class WriteSnapshotHandler implements RequestHandler {

    private static final String CONSUMER_OFFSETS = "consumerOffsets";

    private final OffsetStore store;

    public WriteSnapshotHandler(OffsetStore store) {
        this.store = store;
    }

    /** Handles {@code WRITE_SNAPSHOT} (11014). */
    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        store.saveSnapshot(new Responder(exchange));
    }

    /** Handles {@code EXPORT_ROCKSDB_CONFIG_TO_JSON} (355). */
    public void export(RemotingCommand request, RequestExchange exchange) {
        String types = request.extFields().require(FieldName.CONFIG_TYPE);
        if (!List.of(types.split(";", -1)).contains(CONSUMER_OFFSETS)) {
            throw InvalidFieldException.bad(FieldName.CONFIG_TYPE, types, "a list that includes " + CONSUMER_OFFSETS);
        }
        store.saveSnapshot(new Responder(exchange));
    }

    /** Sends the response when the snapshot is published. */
    private record Responder(RequestExchange exchange) implements SnapshotListener {

        @Override
        public void saved(long revision) {
            exchange.succeed(AnswerHeader.success(revision).toFields());
        }

        @Override
        public void failed(StoreFailure failure) {
            StoreFailures.respond(exchange, failure);
        }
    }
}
