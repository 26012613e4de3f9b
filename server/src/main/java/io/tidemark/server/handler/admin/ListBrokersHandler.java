package io.tidemark.server.handler.admin;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerStates;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import java.util.List;

/** Handles {@code LIST_BROKERS}: returns the state of every broker that has a claim. */
public final class ListBrokersHandler implements RequestHandler {

    /**
     * A read whose result is ignored. Once it completes, this node's claims reflect every write that was acknowledged
     * before the request. It works at every format level, and does not freeze the table.
     */
    private static final OffsetQuery CATCH_UP =
            new OffsetQuery(List.of(PositionKey.of("", "tidemark", "brokers", 0)), ReadConsistency.LINEARIZABLE);

    private final OffsetStore store;
    private final BrokerNames brokers;

    public ListBrokersHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        store.query(CATCH_UP, new QueryListener() {
            @Override
            public void answered(long revision, long[] offsets) {
                exchange.succeed(AnswerHeader.success(revision).toFields(), list().encode());
            }

            @Override
            public void failed(StoreFailure failure) {
                StoreFailures.answer(exchange, failure);
            }
        });
    }

    private BrokerListBody list() {
        List<BrokerListBody.Broker> states = BrokerStates.of(store.claims(), brokers, System.currentTimeMillis());
        // The level is read after the claims and never falls, so a list with brokers is always supported.
        return new BrokerListBody(store.status().table().formatLevel() >= FormatLevel.CLAIMS, states);
    }
}
