package io.tidemark.server.request;

import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;

/** Sends the response to a read when the store reports its outcome. */
public record ReadResponder<T>(RequestExchange exchange, Success<T> success) implements ReadListener<T> {

    /** Completes the exchange with the result of a read. */
    public interface Success<T> {
        void respond(long revision, T result);
    }

    @Override
    public void completed(long revision, T result) {
        success.respond(revision, result);
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
