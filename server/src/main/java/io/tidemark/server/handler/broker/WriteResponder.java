package io.tidemark.server.handler.broker;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;

/** Sends the response to a claim or a write when the store reports its outcome. */
final class WriteResponder implements ChangeListener {

    private final RequestExchange exchange;
    private final byte[] body;

    /** @param body the body of a successful response */
    WriteResponder(RequestExchange exchange, byte[] body) {
        this.exchange = exchange;
        this.body = body;
    }

    @Override
    public void changed(long revision, int positions) {
        exchange.succeed(AnswerHeader.success(revision).toFields(), body);
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.answer(exchange, failure);
    }
}
