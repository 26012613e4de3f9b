package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.host.reports.Heartbeats;
import io.tidemark.broker.host.resets.RocketMqConsumers;
import io.tidemark.broker.lag.LagTracker;
import io.tidemark.broker.survivor.LookUps;
import io.tidemark.broker.sync.PendingQuery;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.reset.Resets;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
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
    private final RocketMqConsumers consumers;
    private final Resets resets;
    private final @Nullable SurvivorHooks survivors;
    private final AdminHooks admin;
    private final CommitHook commits;
    private final PopRelay relay;

    public RequestHooks(
            BrokerController controller,
            Replicator replicator,
            LagTracker lag,
            Heartbeats heartbeats,
            BrokerOffsets offsets,
            RocketMqConsumers consumers,
            @Nullable SurvivorHooks survivors) {
        this.controller = controller;
        this.replicator = replicator;
        this.lag = lag;
        this.heartbeats = heartbeats;
        this.consumers = consumers;
        this.resets = replicator.events().resets();
        this.survivors = survivors;
        this.relay = new PopRelay(controller, replicator);
        this.admin = new AdminHooks(controller, replicator, offsets, consumers);
        this.commits = new CommitHook(replicator, lag, offsets, consumers, survivors, admin);
    }

    /** Wraps the processors of both of the broker's ports. */
    public void install(Hooks hooks) {
        Object polls = Symbol.POP_POLLS.call(Symbol.POP_PROCESSOR.call(controller));
        if (polls != null && Symbol.WOKEN_POPS.isOf(polls)) {
            // A POP request that has waited for a message resumes here, and not at its port.
            StockProcessor stock =
                    StockProcessor.of(controller, RequestCode.POP_MESSAGE).get(0);
            Exchange.Handler resume = relay.or(Exchange::process);
            hooks.replace(Symbol.WOKEN_POPS, polls, stock.wrapped(Exchange.wrapper(stock, replicator, resume)));
        }
        handlers().forEach((code, handler) -> {
            for (StockProcessor stock : StockProcessor.of(controller, code)) {
                // Older releases lack some or all of the requests of POP, whose codes are a range.
                if (!stock.isFallback || code < RequestCode.POP_MESSAGE || code > RequestCode.BATCH_ACK_MESSAGE) {
                    stock.wrap(hooks, Exchange.wrapper(stock, replicator, handler));
                }
            }
        });
    }

    private Map<Integer, Exchange.Handler> handlers() {
        Map<Integer, Exchange.Handler> handlers = new HashMap<>();
        handlers.put(RequestCode.QUERY_CONSUMER_OFFSET, this::query);
        handlers.put(RequestCode.UPDATE_CONSUMER_OFFSET, commits);
        handlers.put(RequestCode.POP_MESSAGE, this::pop);
        handlers.put(RequestCode.ACK_MESSAGE, relay.or(Exchange::process));
        handlers.put(RequestCode.BATCH_ACK_MESSAGE, relay.or(Exchange::process));
        handlers.put(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, relay.or(Exchange::process));
        handlers.put(RequestCode.HEART_BEAT, this::heartbeat);

        handlers.put(RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, this::lookUp);
        handlers.put(RequestCode.GET_MAX_OFFSET, this::lookUp);
        handlers.put(RequestCode.GET_MIN_OFFSET, this::lookUp);
        handlers.put(RequestCode.GET_CONSUME_STATS, admin::consumeStats);
        handlers.put(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, admin::reset);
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
        Sender sender = Sender.ofQuery(client(exchange));
        if (survivors != null) {
            survivors.queried(exchange);
        }
        PendingQuery query = replicator.events().query(row, exchange.queueId());
        Exchange.Handler serve = same -> {
            Long offset = query.offset();
            resets.query(sender, row, exchange.queueId(), offset);
            return offset == null ? exchange.process() : OffsetResponses.offset(offset, null);
        };
        Exchange.Handler reject = same -> OffsetResponses.askAgain(exchange.request);
        return query.delay(exchange.delayed(serve, reject)) ? null : serve.handle(exchange);
    }

    /** Handles a request whose response is an offset of a queue. Seeks and the commands of admin tools begin with those. */
    private @Nullable RemotingCommand lookUp(Exchange exchange) throws Exception {
        RemotingCommand response = exchange.process();
        Object header = response != null && Exchange.succeeded(response) ? response.readCustomHeader() : null;
        Long offset = (Long) Symbol.FOUND_OFFSET.call(header);
        if (offset == null) {
            return response;
        }
        ChannelConnection connection = ChannelConnection.of(controller, exchange.connection.channel());
        LookUps lookUps = survivors == null ? connection.lookUps : survivors.lookUps(connection);
        if (exchange.request.getCode() == RequestCode.GET_MIN_OFFSET) {
            lookUps.askedForStart(exchange.field("topic"), (int) exchange.number("queueId"));
        } else {
            lookUps.found(exchange.field("topic"), (int) exchange.number("queueId"), offset);
            admin.lookedUp(exchange, offset);
        }
        return response;
    }

    private @Nullable RemotingCommand pop(Exchange exchange) throws Exception {
        String row = exchange.row();
        if (row == null) {
            return exchange.process();
        }
        lag.touch(row);
        Exchange.Handler serve = relay.or(same -> {
            replicator.events().beforePop(row);
            RemotingCommand response = exchange.process();
            // After the processing, because a group's first POP creates its row.
            lag.popped(row, client(exchange).isRegistered() ? null : exchange.connection.channel()::isActive);
            lag.requested(row, exchange.queueId(), exchange.connection.channel());
            return response;
        });
        Exchange.Handler reject =
                same -> RemotingCommand.createResponseCommand(Exchange.SYSTEM_ERROR, OffsetResponses.NOT_LOADED);
        return replicator.events().delay(exchange.delayed(serve, reject)) ? null : serve.handle(exchange);
    }

    private @Nullable RemotingCommand heartbeat(Exchange exchange) throws Exception {
        RemotingCommand response = exchange.process();
        if (Exchange.succeeded(response)) {
            heartbeats.record(exchange.connection.channel(), exchange.request);
        }
        return response;
    }

    private Client client(Exchange exchange) {
        return consumers.client(exchange, exchange.field("consumerGroup"));
    }
}
