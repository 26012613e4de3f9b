package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.host.resets.RocketMqConsumers;
import io.tidemark.broker.lag.LagTracker;
import io.tidemark.broker.survivor.Correction;
import io.tidemark.broker.survivor.GroupQueue;
import io.tidemark.broker.survivor.LookUps;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.QueueReport;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** The one wrapper of pulls. It reads a pull's fields once, and only while survivors, resets or the lag need them. Thread-safe. */
public final class PullHook {
    static final int FLAG_COMMIT = 0x1;
    private static final int FLAG_SUBSCRIPTION = 0x4;
    private static final int FLAG_LITE_PULL = 0x10;

    private final Replicator replicator;
    private final Resets resets;
    private final RocketMqConsumers consumers;
    private final RocketMqLog log;
    private final LagTracker lag;
    private final @Nullable SurvivorHooks survivors;

    public PullHook(
            Replicator replicator,
            RocketMqConsumers consumers,
            RocketMqLog log,
            LagTracker lag,
            @Nullable SurvivorHooks survivors) {
        this.replicator = replicator;
        this.resets = replicator.events().resets();
        this.consumers = consumers;
        this.log = log;
        this.lag = lag;
        this.survivors = survivors;
    }

    public void install(BrokerController controller, Hooks hooks) {
        for (int code : new int[] {RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE}) {
            for (StockProcessor stock : StockProcessor.of(controller, code)) {
                if (!stock.isFallback) {
                    stock.wrap(hooks, Exchange.wrapper(stock, replicator, this::pull));
                }
            }
        }
    }

    private @Nullable RemotingCommand pull(Exchange exchange) throws Exception {
        SurvivorHooks watching = survivors == null || survivors.isIdle() ? null : survivors;
        boolean isSeen = watching != null || !resets.isIdle();
        long offset = exchange.number("queueOffset");
        long flags = exchange.number("sysFlag");
        long commit = (flags & FLAG_COMMIT) == 0 ? -1 : exchange.number("commitOffset");
        boolean isTracked = lag.needsPull(offset, commit);
        GroupQueue position = isSeen || isTracked || consumers.pulls.needsRequests ? exchange.position() : null;
        // A lite topic has a queue of its own.
        if (position == null
                || offset < 0
                || flags < 0
                || !exchange.field("liteTopic").isEmpty()) {
            return exchange.process();
        }
        String row = RowNames.of(position.topic, position.group);
        if (isSeen) {
            Sender sender = classify(exchange, position, offset, flags);
            Correction correction =
                    watching == null ? null : watching.correct(exchange, sender, position, offset, flags);
            if (watching != null && correction != null) {
                return watching.redirect(exchange, position, correction);
            }
            long target =
                    resets.pull(sender, row, position.queueId, offset, Math.max(0, exchange.number("maxMsgNums")));
            if (commit >= 0 && !resets.commit(sender, row, position.queueId, commit)) {
                exchange.request.addExtField("sysFlag", Long.toString(flags & ~FLAG_COMMIT));
            }
            if (target != Resets.SERVE) {
                return OffsetResponses.redirect(
                        ResponseCode.PULL_OFFSET_MOVED,
                        "the group was reset",
                        target,
                        exchange.read(() -> log.start(position.topic, position.queueId), 0L),
                        exchange.read(() -> log.queueEnd(position.topic, position.queueId), target));
            }
        }
        if (isTracked && position.queueId < QueueReport.QUEUE_IDS) {
            lag.pulled(
                    row,
                    position.queueId,
                    exchange.connection.channel(),
                    offset,
                    commit,
                    (flags & FLAG_LITE_PULL) == 0);
        }
        RemotingCommand response = exchange.process();
        if (consumers.pulls.needsRequests) {
            consumers.pulls.record(row, position.queueId, offset, response);
        }
        return response;
    }

    private Sender classify(Exchange exchange, GroupQueue position, long offset, long flags) {
        Client client = consumers.client(exchange, position.group);
        if ((flags & FLAG_LITE_PULL) != 0) {
            LookUps lookUps = ((ChannelConnection) client.link).lookUps;
            boolean wasLookedUp = lookUps.explain(position, offset);
            boolean isSeek = lookUps.endSeek(position) && wasLookedUp;
            return Sender.ofPull(client, isSeek ? Sender.Pull.SEEK : Sender.Pull.LITE, wasLookedUp);
        }
        Sender.Pull form = (flags & FLAG_SUBSCRIPTION) == 0
                ? Sender.Pull.PLAIN
                : (flags & FLAG_COMMIT) == 0 ? Sender.Pull.MANUAL : Sender.Pull.STANDALONE;
        return Sender.ofPull(client, form, false);
    }
}
