package io.tidemark.server.remoting;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.Caller;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.routing.RequestRouter;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends requests from within this process through the same handlers and limits as client requests. Thread-safe; calls
 * block.
 */
public final class LocalRequests {

    /**
     * Timeout in seconds. The store responds within 3 s; the remaining time allows for waiting behind table scans that
     * were queued earlier.
     */
    private static final int RESPONSE_SECONDS_MAX = 10;

    private final RequestRouter router;

    LocalRequests(RequestRouter router) {
        this.router = router;
    }

    /**
     * A response to a local request. Until the caller closes it, the response counts as not yet written and keeps any
     * permit that it holds, such as the permit for a table scan.
     */
    public static final class Answer implements AutoCloseable {

        private final RequestExchange exchange;

        private Answer(RequestExchange exchange) {
            this.exchange = exchange;
        }

        public RemotingCommand response() {
            return Objects.requireNonNull(exchange.response(), "response");
        }

        @Override
        public void close() {
            Runnable afterwards = exchange.afterwards();
            if (afterwards != null) {
                afterwards.run();
            }
        }
    }

    /**
     * Sends a request and waits for the response, which may be an error.
     *
     * @param connection {@link Caller#NODE} to skip the permission checks. Otherwise, the client on whose behalf the
     *     request is made; that client is authenticated by the request's signature
     * @throws TimeoutException if there is no response after {@value #RESPONSE_SECONDS_MAX} s
     * @throws InterruptedException if the process is shutting down
     */
    public Answer ask(RemotingCommand request, Caller connection) throws TimeoutException, InterruptedException {
        CompletableFuture<Answer> response = new CompletableFuture<>();
        router.route(
                request,
                connection,
                new RequestExchange(exchange -> response.complete(new Answer(exchange)), null, request, 0));
        try {
            return response.get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the response future never completes exceptionally", e);
        } catch (TimeoutException | InterruptedException e) {
            var unused = response.thenAccept(Answer::close); // release the permits of a late response
            throw e;
        }
    }
}
