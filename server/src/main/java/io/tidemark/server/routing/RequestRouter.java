package io.tidemark.server.routing;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.Rejections;
import io.tidemark.server.access.UnauthorizedException;
import io.tidemark.server.request.ReadBarrier;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches each request to the handler for its code. The router sends an error response itself if the code is
 * unknown, if the sender lacks a permission, or if the handler throws an exception.
 */
public final class RequestRouter {

    private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

    /** Routes by request code. */
    private final Map<Integer, Route> routes;

    private final AccessControl access;
    private final RequestAudit audit;

    private final Semaphore waitingReadBytes = new Semaphore(ReadBarrier.NODE_BYTES_MAX);

    /** The access rules and the handler for one request code. */
    private record Route(ServedRequest served, RequestHandler handler) {}

    /**
     * Creates a router with the given handlers, by request code.
     *
     * @throws IllegalArgumentException if a code has no entry in {@link ServedRequest}, which defines its permission
     */
    public RequestRouter(Map<Integer, RequestHandler> handlers, AccessControl access, RequestAudit audit) {
        Map<Integer, Route> found = new HashMap<>();
        handlers.forEach((code, handler) -> found.put(code, new Route(ServedRequest.of(code), handler)));
        this.routes = Map.copyOf(found);
        this.access = access;
        this.audit = audit;
    }

    /** Creates the barrier of a new connection. */
    public ReadBarrier newBarrier(ScheduledExecutorService eventLoop) {
        return new ReadBarrier(eventLoop, waitingReadBytes);
    }

    /** Routes a request that belongs to no connection. */
    public void route(RemotingCommand request, Caller sender, RequestExchange exchange) {
        route(request, sender, exchange, null, new PluginRelease());
    }

    /**
     * Authorizes a request and passes it to its handler. An invalid request gets an error response and never causes an
     * exception here.
     *
     * @param connection the client that sent the request, before authentication
     * @param barrier orders that connection's reads after its writes
     */
    public void route(
            RemotingCommand request,
            Caller connection,
            RequestExchange exchange,
            @Nullable ReadBarrier barrier,
            PluginRelease plugin) {
        int code = request.code();
        Route route = routes.get(code);
        if (route == null) {
            // RocketMQ's exact remark, including the leading space.
            exchange.fail(ErrorKind.UNSUPPORTED, " request type " + code + " not supported");
            return;
        }
        ServedRequest served = route.served();
        try {
            Caller caller = access.identify(request, connection);
            if (exchange.rejectBeyondQuota(caller)) {
                return;
            }
            access.require(caller, () -> served.needs(request));
            if (plugin.isTooOld(request)) {
                access.rejections().add(request, caller, Rejections.Reason.OLD_JAR);
                exchange.fail(ErrorKind.REFUSED, Rejections.Reason.OLD_JAR.remark());
                return;
            }
            exchange.sentBy(caller);
            audit.watch(served, request, caller, exchange);
            if (barrier != null && barrier.hasOpenWrites() && served.readsLinearizably(request)) {
                barrier.addRead(exchange, () -> handle(route, request, exchange));
            } else {
                handle(route, request, exchange);
            }
            // addWrite must come after addRead. A reset that shifts the current offsets is both a read and a write, and
            // must not wait for itself.
            if (barrier != null && served.writesOffsets()) {
                barrier.addWrite(exchange);
            }
        } catch (UnauthorizedException e) {
            audit.rejected(served, e.caller(), e.remark());
            access.rejections().add(request, e);
            exchange.fail(
                    ErrorKind.NO_PERMISSION,
                    e.remark(),
                    AnswerHeader.error(ErrorKind.NO_PERMISSION).toFields().with(FieldName.LACKS, e.lacks()));
        } catch (RuntimeException e) {
            fail(route, exchange, e);
        }
    }

    private static void handle(Route route, RemotingCommand request, RequestExchange exchange) {
        try {
            route.handler().handle(request, exchange);
        } catch (RuntimeException e) {
            fail(route, exchange, e);
        }
    }

    private static void fail(Route route, RequestExchange exchange, RuntimeException cause) {
        if (cause instanceof InvalidFieldException invalid) {
            exchange.fail(ErrorKind.INVALID_FIELD, Objects.requireNonNullElse(invalid.getMessage(), invalid.field()));
            return;
        }
        LOG.error(
                "handler={} code={} failed",
                route.handler().getClass().getSimpleName(),
                route.served().code(),
                cause);
        exchange.fail(ErrorKind.INTERNAL, "internal error, see the node's log");
    }
}
