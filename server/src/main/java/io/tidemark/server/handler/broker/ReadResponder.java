package io.tidemark.server.handler.broker;

import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;

/** Sends the response to a read when the store reports its outcome. */
record ReadResponder<T>(RequestExchange exchange, Success<T> success) implements ReadListener<T> {

    /** Completes the exchange with the result of a read. */
    interface Success<T> {
        void respond(long revision, T result);
    }

    @Override
    public void answered(long revision, T result) {
        success.respond(revision, result);
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.answer(exchange, failure);
    }
}
