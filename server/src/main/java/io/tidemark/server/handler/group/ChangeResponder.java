package io.tidemark.server.handler.group;

import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;

/** Sends the response to a table change when the store reports its outcome. */
record ChangeResponder(RequestExchange exchange) implements ChangeListener {

    @Override
    public void changed(long revision, int positions) {
        exchange.succeed(new ChangedResponseHeader(revision, positions).toFields());
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.answer(exchange, failure);
    }
}
