package io.tidemark.server.request;

import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;

/** Sends the response to a table change when the store reports its outcome. */
public record ChangeResponder(RequestExchange exchange) implements ChangeListener {

    @Override
    public void changed(long revision, int positions) {
        exchange.succeed(new ChangedResponseHeader(revision, positions).toFields());
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
