package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.host.reports.Heartbeats;
import io.tidemark.broker.host.resets.ConsumerResets;
import io.tidemark.broker.lag.LagTracker;
import io.tidemark.broker.sync.DelayedRequest;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.CommitListener;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.config.BrokerRole;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the broker's processors for the requests that the plug-in must delay or extend. The stock processors still do the
 * work, on their own executors. A wrapper that must wait returns no response, and writes the response later.
 */
public final class RequestHooks {

    private final BrokerController controller;
    private final Replicator replicator;
    private final LagTracker lag;
    private final Heartbeats heartbeats;
    private final BrokerOffsets offsets;
    private final ConsumerResets resets;
    private final ResetHooks sentResets;
    private final AdminHooks admin;

    public RequestHooks(
            BrokerController controller,
            Replicator replicator,
            LagTracker lag,
            Heartbeats heartbeats,
            BrokerOffsets offsets,
            ConsumerResets resets,
            ResetHooks sentResets) {
        this.controller = controller;
        this.replicator = replicator;
        this.lag = lag;
        this.heartbeats = heartbeats;
        this.offsets = offsets;
        this.resets = resets;
        this.sentResets = sentResets;
        this.admin = new AdminHooks(controller, replicator, offsets, sentResets);
    }

    /** Wraps the processors of both of the broker's ports. If it fails, it has wrapped none. */
    public void install() {
        List<Runnable> registrations = new ArrayList<>();
        handlers().forEach((code, handler) -> {
            for (StockProcessor stock : StockProcessor.of(controller, code)) {
                if (!stock.isFallback || code != RequestCode.POP_MESSAGE) {
                    registrations.add(() -> stock.wrap(Exchange.wrapper(stock, replicator, handler)));
                }
            }
        });
        Object polls = Symbol.POP_POLLS.call(Symbol.POP_PROCESSOR.call(controller));
        if (polls != null && Symbol.WOKEN_POPS.isOf(polls)) {
            // A POP request that has waited for a message resumes here, and not at its port.
            StockProcessor stock =
                    StockProcessor.of(controller, RequestCode.POP_MESSAGE).get(0);
            Exchange.Handler resume = woken -> rejectsPops() ? notMaster() : woken.process();
            Symbol.WOKEN_POPS.set(polls, stock.wrapped(Exchange.wrapper(stock, replicator, resume)));
        }
        registrations.forEach(Runnable::run);
    }

    private Map<Integer, Exchange.Handler> handlers() {
        Map<Integer, Exchange.Handler> handlers = new HashMap<>();
        handlers.put(RequestCode.QUERY_CONSUMER_OFFSET, this::query);
        handlers.put(RequestCode.UPDATE_CONSUMER_OFFSET, this::commit);
        handlers.put(RequestCode.POP_MESSAGE, this::pop);
        handlers.put(RequestCode.HEART_BEAT, this::heartbeat);

        handlers.put(RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, admin::searchOffset);
        handlers.put(RequestCode.GET_MAX_OFFSET, admin::lookUp);
        handlers.put(RequestCode.GET_CONSUME_STATS, admin::consumeStats);
        handlers.put(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, this::reset);
        handlers.put(RequestCode.CLONE_GROUP_OFFSET, admin::cloneGroup);
        handlers.put(RequestCode.DELETE_SUBSCRIPTIONGROUP, admin::deleteGroups);
        handlers.put(RequestCode.DELETE_SUBSCRIPTION_GROUP_LIST, admin::deleteGroups);
        handlers.put(RequestCode.DELETE_TOPIC_IN_BROKER, admin::deleteTopics);
        handlers.put(RequestCode.DELETE_TOPIC_IN_BROKER_LIST, admin::deleteTopics);
        return handlers;
    }

    private @Nullable RemotingCommand query(Exchange exchange) throws Exception {
        String row = exchange.row();
        if (row == null) {
            return exchange.process();
        }
        AdminSession.of(exchange.connection.channel()).markAsConsumer();
        if (!replicator.observes() && isConsumer(exchange)) {
            replicator.resetsInFlight().awaitCommit(row, exchange.queueId());
        }
        Exchange.Handler serve = same -> {
            resets.beforeQuery(offsets, row, exchange.queueId());
            sentResets.queried(exchange, row, exchange.queueId());
            Long offset = replicator.offsetToServe(row, exchange.queueId());
            return offset == null ? exchange.process() : OffsetResponses.offset(offset, null);
        };
        DelayedRequest delayed = exchange.delayed(serve, same -> OffsetResponses.askAgain(exchange.request));
        return replicator.delayQuery(row, exchange.queueId(), delayed) ? null : serve.handle(exchange);
    }

    private @Nullable RemotingCommand pop(Exchange exchange) throws Exception {
        String row = exchange.row();
        if (row == null) {
            return exchange.process();
        }
        lag.touch(row);
        Exchange.Handler serve = same -> {
            if (rejectsPops()) {
                return notMaster();
            }
            replicator.beforePop(row);
            RemotingCommand response = exchange.process();
            // After the processing, because a group's first POP creates its row.
            lag.popped(row, isConsumer(exchange) ? null : exchange.connection.channel()::isActive);
            lag.requested(row, exchange.queueId(), exchange.connection.channel());
            return response;
        };
        Exchange.Handler reject =
                same -> RemotingCommand.createResponseCommand(Exchange.SYSTEM_ERROR, OffsetResponses.NOT_LOADED);
        return replicator.delay(exchange.delayed(serve, reject)) ? null : serve.handle(exchange);
    }

    private static RemotingCommand notMaster() {
        return RemotingCommand.createResponseCommand(
                Exchange.SYSTEM_ERROR,
                "this broker is now a slave, and cannot store acknowledgements; POP from the new master");
    }

    /** Consumers send POP requests to a deposed master until they refresh their routes. Each message from there would come again. */
    @SuppressWarnings("deprecation") // RocketMQ 5.5.1 deprecates DLedger
    private boolean rejectsPops() {
        return !replicator.observes()
                && controller.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE
                && !Symbol.SLAVE_MAY_ACT.isTrue(controller.getBrokerConfig())
                && (Symbol.CONTROLLER_MODE.isTrue(controller.getBrokerConfig())
                        || controller.getMessageStoreConfig().isEnableDLegerCommitLog());
    }

    private @Nullable RemotingCommand commit(Exchange exchange) throws Exception {
        String row = exchange.row();
        if (row == null || !RowNames.isReplicated(row)) {
            return exchange.process();
        }
        int queueId = exchange.queueId();
        boolean byTool = !exchange.request.isOnewayRPC() && !isConsumer(exchange);
        if (!byTool && !sentResets.admitsCommit(exchange, row, queueId)) {
            sawCommit(exchange, row, queueId);
            return null;
        }
        replicator.beforeChange(row);
        long before = Rows.offset(offsets.rows(), row, queueId);
        RemotingCommand response = admin.commit(exchange, row, queueId, before, byTool);
        if (!Exchange.succeeded(response)) {
            return response;
        }
        if (byTool) {
            lag.touch(row);
        } else {
            sawCommit(exchange, row, queueId);
        }
        boolean movedBack = Rows.offset(offsets.rows(), row, queueId) < before;
        if (exchange.request.isOnewayRPC()) {
            if (movedBack) {
                replicator.movedBack(row);
            }
            replicator.committed(row, queueId, null);
            return response;
        }
        resets.afterSynchronousCommit(row, queueId);

        boolean byAdmin = byTool
                && (movedBack || AdminSession.of(exchange.connection.channel()).isPrepared());
        if (movedBack || byAdmin) {
            replicator.reset(row);
        }
        if (replicator.observes()) {
            replicator.committed(row, queueId, null);
            return response;
        }
        replicator.committed(row, queueId, new CommitListener() {
            @Override
            public void durable() {
                exchange.respond(response);
            }

            @Override
            public void notStorable() {
                if (replicator.isStrict()) {
                    CommitListener.super.notStorable();
                } else {
                    exchange.respond(response);
                }
            }

            /** An admin command stops at the first error, which would leave its reset half done. */
            @Override
            public void notDurable(String reason) {
                exchange.respond(
                        !replicator.isStrict() && (byAdmin || replicator.hasFailed())
                                ? response
                                : RemotingCommand.createResponseCommand(
                                        Exchange.SYSTEM_ERROR,
                                        "the broker has the offset, but it is not durable in Tidemark: " + reason));
            }
        });
        return null;
    }

    private void sawCommit(Exchange exchange, String row, int queueId) {
        lag.touch(row);
        lag.requested(row, queueId, exchange.connection.channel());
    }

    private @Nullable RemotingCommand heartbeat(Exchange exchange) throws Exception {
        RemotingCommand response = exchange.process();
        if (Exchange.succeeded(response)) {
            heartbeats.record(exchange.connection.channel(), exchange.request);
        }
        return response;
    }

    private @Nullable RemotingCommand reset(Exchange exchange) throws Exception {
        RemotingCommand response = admin.reset(exchange);
        if (response != null && Exchange.succeeded(response)) {
            resets.announce(
                    RowNames.of(exchange.field("topic"), exchange.field("group")),
                    AdminHooks.resetOffsets(response.getBody()));
        }
        return response;
    }

    private boolean isConsumer(Exchange exchange) {
        return Exchange.consumers(controller, exchange.field("consumerGroup"))
                .containsKey(exchange.connection.channel());
    }
}
