package io.tidemark.raft.rpc;

import java.util.function.Consumer;

/** Handles one type of request from other nodes. */
@FunctionalInterface
public interface RpcHandler<Q, R> {

    /** Handles a request. Must call {@code reply} once, now or later, on any thread. */
    void handle(Q request, Consumer<R> reply);
}
