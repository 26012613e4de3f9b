package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.survivor.ClientConnection;
import io.tidemark.broker.survivor.Correction;
import io.tidemark.broker.survivor.GroupQueue;
import io.tidemark.broker.survivor.LookUps;
import io.tidemark.broker.survivor.Pull;
import io.tidemark.broker.survivor.SavedMessages;
import io.tidemark.broker.survivor.Survivors;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** Shows consumers' requests to {@link Survivors}, and carries out its corrections. */
public final class SurvivorHooks {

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

    /** Must be polled by one thread. */
    public void tick() {
        survivors.tick();
        saved.record(replicator.token() != 0, System.nanoTime());
    }

    /** Reports the reset of some of a row's queues. */
    public void reset(String row, Map<Integer, Long> offsets) {
        offsets.keySet()
                .forEach(queueId -> survivors.reset(new GroupQueue(RowNames.topic(row), RowNames.group(row), queueId)));
    }

    /** Whether the broker is master, and would leave no survivor to its next start. */
    public boolean leavesNone() {
        return survivors.leavesNone();
    }

    boolean isIdle() {
        return survivors.isIdle();
    }

    /** Corrects a pull's commit, and returns null if the pull may then be served. */
    @Nullable
    Correction correct(Exchange exchange, Sender sender, GroupQueue position, long offset, long flags) {
        long commit =
                (flags & PullHook.FLAG_COMMIT) == 0 ? Pull.NO_COMMIT : Math.max(0, exchange.number("commitOffset"));
        Correction correction =
                survivors.pull(connection(exchange), position, new Pull(offset, commit, sender.isStandalone()));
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
    RemotingCommand redirect(Exchange exchange, GroupQueue position, Correction correction) {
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

    void queried(Exchange exchange) {
        GroupQueue position = isIdle() ? null : exchange.position();
        if (position != null) {
            survivors.queried(connection(exchange), position);
        }
    }

    /** Lowers a survivor's commit in the request. */
    void correctCommit(Exchange exchange, Sender sender) {
        GroupQueue position = isIdle() ? null : exchange.position();
        long offset = exchange.number("commitOffset");
        if (position != null && offset >= 0) {
            long stored = survivors.commit(connection(exchange), position, offset, sender.isOutsider());
            if (stored != offset) {
                exchange.request.addExtField("commitOffset", Long.toString(stored));
            }
        }
    }

    /** Returns where to report a connection's look-ups. */
    LookUps lookUps(ClientConnection connection) {
        return survivors.lookUps(connection);
    }

    private ClientConnection connection(Exchange exchange) {
        return ChannelConnection.of(controller, exchange.connection.channel());
    }
}
