package io.tidemark.server.handler.offset;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;

/** Sends the response to a commit when the store reports its outcome. */
record CommitResponder(RequestExchange exchange) implements CommitListener {

    @Override
    public void committed(long revision) {
        exchange.succeed(AnswerHeader.success(revision).toFields());
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
