package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ReadConsistencies;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.server.request.WireNames;
import java.util.ArrayList;
import java.util.List;

/** Handles {@code QUERY_OFFSETS}: reads the offsets of several positions at a single revision. */
public final class QueryOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;

    public QueryOffsetsHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        if (BatchBounds.rejectTooLarge(request, exchange)) {
            return;
        }
        Consistency consistency = Consistency.from(request.extFields());
        boolean takeOver = request.extFields().flag(FieldName.TAKE_OVER);
        if (takeOver && consistency == Consistency.STALE) {
            throw InvalidFieldException.bad(FieldName.TAKE_OVER, "true", "false with a stale read");
        }
        QueryOffsetsBody body = QueryOffsetsBody.decode(request.body());
        BatchRows rows = new BatchRows(body.positions(), brokers);
        int size = body.positions().size();
        List<PositionKey> keys = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            try {
                keys.add(rows.key(i));
            } catch (InvalidPositionException e) {
                throw WireNames.invalidInBatch(i, e);
            }
        }
        store.query(
                new OffsetQuery(
                        keys,
                        ReadConsistencies.of(consistency),
                        takeOver,
                        request.extFields().flag(FieldName.TIMES)),
                new Responder(exchange, consistency == Consistency.STALE));
    }

    /** Sends the response when the store completes the read. */
    private record Responder(RequestExchange exchange, boolean stale) implements QueryListener {

        @Override
        public void completed(long revision, long[] offsets) {
            exchange.succeed(
                    AnswerHeader.read(revision, stale).toFields(),
                    QueryOffsetsResponseBody.of(offsets).encode());
        }

        @Override
        public void completed(long revision, long[] offsets, long[] movedSeconds, int resets) {
            exchange.succeed(
                    AnswerHeader.read(revision, stale).toFields().with(FieldName.RESETS, Integer.toString(resets)),
                    QueryOffsetsResponseBody.of(offsets, movedSeconds).encode());
        }

        @Override
        public void failed(StoreFailure failure) {
            StoreFailures.respond(exchange, failure);
        }
    }
}
