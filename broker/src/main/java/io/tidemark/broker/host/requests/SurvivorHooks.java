package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.survivor.Connection;
import io.tidemark.broker.survivor.Correction;
import io.tidemark.broker.survivor.Position;
import io.tidemark.broker.survivor.Pull;
import io.tidemark.broker.survivor.SavedMessages;
import io.tidemark.broker.survivor.Survivors;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** Shows consumers' requests to {@link Survivors}, and carries out its corrections. These wrappers enclose the {@link RequestHooks}. */
public final class SurvivorHooks {

    private static final int FLAG_SUBSCRIPTION = 0x4;
    private static final int FLAG_LITE_PULL = 0x10;

    private static final long WAIT_MILLIS = 200;

    private final BrokerController controller;
    private final Replicator replicator;
    private final RocketMqSurvivorHost host;
    private final BrokerOffsets offsets;
    private final SavedMessages saved;
    private final Survivors survivors;

    public SurvivorHooks(
            BrokerController controller,
            Replicator replicator,
            RocketMqSurvivorHost host,
            BrokerOffsets offsets,
            SavedMessages saved) {
        this.offsets = offsets;
        this.controller = controller;
        this.replicator = replicator;
        this.host = host;
        this.saved = saved;
        this.survivors = new Survivors(host, saved, System::nanoTime);
    }

    /** Wraps the processors. */
    public void install() {

        wrap(RequestCode.QUERY_CONSUMER_OFFSET, this::query);
        wrap(RequestCode.UPDATE_CONSUMER_OFFSET, this::commit);
        wrap(RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, this::lookUp);
        wrap(RequestCode.GET_MAX_OFFSET, this::lookUp);
        wrap(RequestCode.GET_MIN_OFFSET, this::lookUp);
    }

    private void wrap(int code, Exchange.Handler handler) {
        Exchange.Handler unlessIdle = exchange -> survivors.isIdle() ? exchange.process() : handler.handle(exchange);
        for (StockProcessor inner : StockProcessor.of(controller, code)) {

            inner.wrap(Exchange.wrapper(inner, replicator, unlessIdle));
        }
    }

    /** Must be polled by one thread. */
    public void tick() {
        survivors.tick();
        saved.record(replicator.token() != 0, System.nanoTime());
    }

    /** Reports the reset of some of a row's queues. */
    public void reset(String row, Map<Integer, Long> offsets) {
        offsets.keySet()
                .forEach(queueId -> survivors.reset(new Position(RowNames.topic(row), RowNames.group(row), queueId)));
    }

    boolean isIdle() {
        return survivors.isIdle();
    }

    /** Corrects a pull's commit, and returns null if the pull may then be served. */
    @Nullable
    Correction correct(Exchange exchange, Position position, long offset, long flags) {
        // A lite topic has a queue of its own.
        if (!exchange.field("liteTopic").isEmpty()) {
            return null;
        }
        long commit =
                (flags & PullHook.FLAG_COMMIT) == 0 ? Pull.NO_COMMIT : Math.max(0, exchange.number("commitOffset"));
        boolean isStandalone = (flags & (FLAG_SUBSCRIPTION | FLAG_LITE_PULL)) == FLAG_SUBSCRIPTION;
        Correction correction = survivors.pull(connection(exchange), position, new Pull(offset, commit, isStandalone));
        if (correction == null || correction.action != Correction.Action.SERVE) {
            return correction;
        }
        if (correction.commit != commit) {
            exchange.request.addExtField("commitOffset", Long.toString(correction.commit));
        }
        return null;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // respond logs its own errors
    @Nullable
    RemotingCommand redirect(Exchange exchange, Position position, Correction correction) {
        if (correction.commit != Pull.NO_COMMIT) {
            offsets.commit(RowNames.of(position.topic, position.group), position.queueId, correction.commit);
        }
        boolean waits = correction.action == Correction.Action.WAIT;
        int code = waits
                ? ResponseCode.PULL_NOT_FOUND
                : correction.action == Correction.Action.RESTART
                        ? ResponseCode.PULL_OFFSET_MOVED
                        : ResponseCode.PULL_RETRY_IMMEDIATELY;
        RemotingCommand response = OffsetResponses.redirect(
                code,
                "the offset counts messages that this master never got",
                correction.offset,
                host.queueStart(position),
                host.queueEnd(position));
        if (waits) {
            exchange.connection
                    .executor()
                    .schedule(() -> exchange.respond(response), WAIT_MILLIS, TimeUnit.MILLISECONDS);
        }
        return waits ? null : response;
    }

    private @Nullable RemotingCommand query(Exchange exchange) throws Exception {
        Position position = exchange.position();
        if (position != null) {
            survivors.queried(connection(exchange), position);
        }
        return exchange.process();
    }

    private @Nullable RemotingCommand commit(Exchange exchange) throws Exception {
        Position position = exchange.position();
        long offset = exchange.number("commitOffset");
        if (position != null && offset >= 0) {
            long stored = survivors.commit(connection(exchange), position, offset, !exchange.request.isOnewayRPC());
            if (stored != offset) {
                exchange.request.addExtField("commitOffset", Long.toString(stored));
            }
        }
        return exchange.process();
    }

    private @Nullable RemotingCommand lookUp(Exchange exchange) throws Exception {
        RemotingCommand response = exchange.process();
        Object header = response != null && Exchange.succeeded(response) ? response.readCustomHeader() : null;
        Object offset = Symbol.FOUND_OFFSET.call(header);
        String topic = exchange.field("topic");
        int queueId = (int) exchange.number("queueId");
        if (offset != null && exchange.request.getCode() == RequestCode.GET_MIN_OFFSET) {
            survivors.lookUps(connection(exchange)).askedForStart(topic, queueId);
        } else if (offset != null) {
            survivors.lookUps(connection(exchange)).found(topic, queueId, (Long) offset);
        }
        return response;
    }

    private Connection connection(Exchange exchange) {
        return ChannelConnection.of(controller, exchange.connection.channel());
    }
}
