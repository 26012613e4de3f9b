package io.tidemark.broker.host.remoting;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.tidemark.broker.survivor.GroupQueue;
import io.tidemark.broker.sync.DelayedRequest;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** One request to the broker, with the stock processor and executor for its code. Used by one thread at a time. */
public final class Exchange {
    public static final int SUCCESS = 0;
    public static final int SYSTEM_ERROR = 1;

    private static final int DIGITS_MAX = 18;

    public final ChannelHandlerContext connection;
    public final RemotingCommand request;

    private final StockProcessor stock;
    private final Replicator replicator;
    private final PluginLog logger;

    private boolean processing;
    private boolean processed;
    private @Nullable RemotingCommand stockResponse;

    /** Handles a request and returns its response, or returns null if the response is written later. */
    public interface Handler {
        @Nullable
        RemotingCommand handle(Exchange exchange) throws Exception;

        /** Returns the response to a request that was left to the stock processor, because the plug-in's part has failed. */
        default @Nullable RemotingCommand afterError(Exchange exchange, @Nullable RemotingCommand stock) {
            return stock;
        }
    }

    private Exchange(
            ChannelHandlerContext connection, RemotingCommand request, StockProcessor stock, Replicator replicator) {
        this.connection = connection;
        this.request = request;
        this.stock = stock;
        this.replicator = replicator;
        this.logger = replicator.logger();
    }

    /** Returns a wrapper that passes each request to a handler. */
    public static StockProcessor.Wrapper wrapper(StockProcessor stock, Replicator replicator, Handler handler) {
        return (connection, request) -> new Exchange(connection, request, stock, replicator).handle(handler);
    }

    public static boolean succeeded(@Nullable RemotingCommand response) {
        return response != null && response.getCode() == SUCCESS;
    }

    /** Returns the connections that the broker has registered for a group. */
    public static Map<Channel, ClientChannelInfo> consumers(BrokerController controller, String group) {
        ConsumerGroupInfo consumers = controller.getConsumerManager().getConsumerGroupInfo(group);
        return consumers == null ? Collections.emptyMap() : consumers.getChannelInfoTable();
    }

    /** Runs the stock processor. */
    @Nullable
    public RemotingCommand process() throws Exception {
        processing = true;
        stockResponse = stock.processor.processRequest(connection, request);
        processing = false;
        processed = true;
        return stockResponse;
    }

    /** Runs a handler. If the plug-in's part fails, the request is served as on a stock broker, unless that is strict. */
    @Nullable
    private RemotingCommand handle(Handler handler) throws Exception {
        try {
            replicator.checkRole();
            return handler.handle(this);
        } catch (RuntimeException | Error e) {
            if (processing) {
                throw e;
            }
            replicator.failed("requests with code " + request.getCode(), e);
            if (replicator.isStrict()) {
                throw e;
            }
            return handler.afterError(this, processed ? stockResponse : process());
        }
    }

    /** Reads something from RocketMQ that the hook can do without, so that an exception does not hide the request from a reset. */
    public <T> T read(Supplier<T> call, T otherwise) {
        return replicator.attempts().get("reading for a request", call, otherwise);
    }

    /** Returns the request in a form that can wait. */
    public DelayedRequest delayed(Handler serve, Handler reject) {
        return new DelayedRequest() {
            @Override
            public void serve() {
                schedule(serve);
            }

            @Override
            public void reject() {
                schedule(reject);
            }
        };
    }

    private void schedule(Handler handler) {
        try {
            stock.executor.execute(() -> handleAndRespond(handler));
        } catch (RejectedExecutionException e) {
            logger.error("dropped a delayed request with code=" + request.getCode() + "; the client will retry", e);
        }
    }

    private void handleAndRespond(Handler handler) {
        try {
            respond(handle(handler));
        } catch (Exception e) {
            logger.error("a delayed request with code=" + request.getCode() + " failed", e);
            respond(RemotingCommand.createResponseCommand(SYSTEM_ERROR, e.toString()));
        }
    }

    /** Writes a response. Thread-safe. */
    public void respond(@Nullable RemotingCommand response) {
        if (response != null && !request.isOnewayRPC() && connection.channel().isActive()) {
            response.setOpaque(request.getOpaque());
            response.markResponseType();
            connection.writeAndFlush(response).addListener(written -> {
                if (!written.isSuccess()) {
                    logger.warn("cannot respond to " + connection.channel().remoteAddress() + ": " + written.cause());
                }
            });
        }
    }

    /** Returns an ext field, or "" if the request lacks it. */
    public String field(String name) {
        Map<String, String> fields = request.getExtFields();
        String value = fields == null ? null : fields.get(name);
        return value == null ? "" : value;
    }

    /** Returns a numeric ext field, or -1 if the request lacks it or it is not a number. */
    public long number(String name) {
        String value = field(name);
        return isNumber(value) ? Long.parseLong(value) : -1;
    }

    /** Runs several times for each pull, which is too often for a regular expression. */
    private static boolean isNumber(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        boolean digits = text.length() > first && text.length() - first <= DIGITS_MAX;
        for (int i = first; digits && i < text.length(); i++) {
            digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return digits;
    }

    /** Returns the name of the request's row, or null if the request does not name a position. */
    @Nullable
    public String row() {
        String topic = field("topic");
        String group = field("consumerGroup");
        return topic.isEmpty() || group.isEmpty() || !isNumber(field("queueId")) ? null : RowNames.of(topic, group);
    }

    /** Returns the queue id of a request that has a {@link #row}. */
    public int queueId() {
        return (int) Long.parseLong(field("queueId"));
    }

    /** Returns the position that the request names, or null. Leaves out light message queues, of which a broker can have millions. */
    public @Nullable GroupQueue position() {
        String topic = field("topic");
        String group = field("consumerGroup");
        long queueId = number("queueId");
        return topic.isEmpty() || topic.startsWith("%LMQ%") || group.isEmpty() || queueId < 0
                ? null
                : new GroupQueue(topic, group, (int) queueId);
    }
}
