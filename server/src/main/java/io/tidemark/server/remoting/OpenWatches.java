package io.tidemark.server.remoting;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.Watch;
import io.tidemark.server.request.RequestExchange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The watches in flight on one connection. Confined to the connection's event loop. */
final class OpenWatches {

    /** Maximum number of watches on one connection. A broker needs one, plus any that it has given up waiting for. */
    static final int WATCHES_MAX = 16;

    private static final String STOPPING = "the node is stopping; use another node";

    private final Map<RequestExchange, Watch> watches = new HashMap<>();

    /** Whether the node is stopping or the connection has closed. */
    private boolean ended;

    /** Starts a watch, or rejects its request. */
    void start(RequestExchange exchange, Supplier<Watch> start) {
        if (ended) {
            exchange.fail(ErrorKind.UNAVAILABLE, STOPPING);
        } else if (watches.size() >= WATCHES_MAX) {
            exchange.fail(
                    ErrorKind.BUSY, "this connection already has " + WATCHES_MAX + " watches; wait for one to return");
        } else {
            watches.put(exchange, start.get());
        }
    }

    /** Records that a request of any kind has completed. */
    void completed(RequestExchange exchange) {
        // Most connections have no watches, and are spared the identity hash of each request.
        if (!watches.isEmpty()) {
            watches.remove(exchange);
        }
    }

    int size() {
        return watches.size();
    }

    /** Fails all watches because the node is stopping, and rejects later ones. */
    void failAll() {
        List.copyOf(watches.keySet()).forEach(exchange -> exchange.fail(ErrorKind.UNAVAILABLE, STOPPING));
        cancelAll();
    }

    /** Releases the store's resources for all watches, and rejects later ones. */
    void cancelAll() {
        ended = true;
        List.copyOf(watches.values()).forEach(Watch::cancel);
    }
}
