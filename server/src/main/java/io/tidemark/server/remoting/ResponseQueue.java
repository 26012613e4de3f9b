package io.tidemark.server.remoting;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The completed requests that wait for one connection's event loop. The bodies of their responses count as
 * {@link StalledBytes} until the event loop has encoded them. Any thread may add; only the event loop takes.
 */
final class ResponseQueue {

    private final Queue<RequestExchange> exchanges = new ConcurrentLinkedQueue<>();
    private final StalledBytes.Share share;

    /** Bytes of the bodies that were taken and are still counted. Accessed only by the event loop. */
    private long takenBytes;

    /** Whether the connection is closed or being closed, so that no response is kept. */
    private volatile boolean closed;

    /** @param disconnect closes the connection if the limit of {@code stalled} requires it */
    ResponseQueue(StalledBytes stalled, Runnable disconnect) {
        this.share = stalled.share(() -> {
            close();
            disconnect.run();
        });
    }

    void add(RequestExchange exchange) {
        // Counted first, because the event loop may take the exchange at once.
        share.add(bodyBytes(exchange));
        exchanges.add(exchange);
        if (closed) {
            exchange.dropResponse();
        }
    }

    /** Returns the oldest exchange, or null if there is none. Its body stays counted until {@link #releaseTaken}. */
    @Nullable
    RequestExchange poll() {
        RequestExchange exchange = exchanges.poll();
        if (exchange != null) {
            takenBytes += bodyBytes(exchange);
        }
        return exchange;
    }

    void releaseTaken() {
        share.add(-takenBytes);
        takenBytes = 0;
    }

    /** Drops all responses, now and later. Their exchanges stay queued, because they may hold permits. Thread-safe. */
    void close() {
        closed = true;
        share.end();
        exchanges.forEach(RequestExchange::dropResponse);
    }

    private static int bodyBytes(RequestExchange exchange) {
        RemotingCommand response = exchange.response();
        return response == null ? 0 : response.body().length;
    }
}
