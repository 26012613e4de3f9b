package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.offsets.PullOffsets;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.resets.ConsumerResets;
import io.tidemark.broker.lag.SentResets;
import io.tidemark.broker.lag.SentResets.Commit;
import io.tidemark.broker.lag.SentResets.Delivery;
import io.tidemark.broker.survivor.Connection;
import io.tidemark.broker.survivor.Position;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.AdminCommand;
import java.util.Collections;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** Shows resets, pulls and commits to {@link SentResets} and {@link ConsumerResets}, and carries out their decisions. Thread-safe. */
public final class ResetHooks {

    private final BrokerController controller;
    private final Replicator replicator;
    private final RocketMqLog log;
    private final SentResets resets;
    private final ConsumerResets consumers;
    private final BrokerOffsets offsets;
    final PullOffsets pulls;

    public ResetHooks(
            BrokerController controller,
            Replicator replicator,
            RocketMqLog log,
            SentResets resets,
            ConsumerResets consumers,
            BrokerOffsets offsets,
            PullOffsets pulls) {
        this.controller = controller;
        this.replicator = replicator;
        this.log = log;
        this.resets = resets;
        this.consumers = consumers;
        this.offsets = offsets;
        this.pulls = pulls;
    }

    /** Whether pulls need not be reported at the moment. */
    boolean isIdle() {
        return resets.isEmpty() && consumers.loaded.isEmpty() && !pulls.needsRequests;
    }

    /** Makes a reset and follows it. Consumers of a static topic never name the table's offsets, so its resets cannot be followed. */
    public void send(
            String row, Map<Integer, Long> before, Map<Integer, Long> after, Delivery delivery, Runnable change) {
        if (RowNames.isReplicated(row) && !log.isStatic(RowNames.topic(row))) {
            resets.add(row, before, after, delivery, change);
        } else {
            change.run();
        }
    }

    @Nullable
    RemotingCommand pull(Exchange exchange, Position position, long offset, long flags) throws Exception {
        if (isIdle()) {
            return exchange.process();
        }
        String row = RowNames.of(position.topic, position.group);
        int queueId = position.queueId;
        RemotingCommand restart = consumers.loaded.isEmpty() ? null : restartIfMissed(exchange, row, position, offset);
        if (restart != null) {
            return restart;
        }
        consumers.requested(row, queueId, exchange.connection.channel());
        resets.pulled(row, queueId, offset, Math.max(0, exchange.number("maxMsgNums")));
        if ((flags & PullHook.FLAG_COMMIT) != 0 && !admits(exchange, row, queueId, true)) {
            exchange.request.addExtField("sysFlag", Long.toString(flags & ~PullHook.FLAG_COMMIT));
        }
        RemotingCommand response = exchange.process();
        if (pulls.needsRequests) {
            pulls.record(row, queueId, offset, response);
        }
        return response;
    }

    /** Returns the response that sends a registered consumer to the group's offset if it has missed a reset, or null. */
    private @Nullable RemotingCommand restartIfMissed(Exchange exchange, String row, Position position, long offset) {
        int queueId = position.queueId;
        long resume = Rows.offset(offsets.rows(), row, queueId);
        if (offset == resume) {
            consumers.loaded.pickedUp(row, queueId, connection(exchange));
        }
        if (!hasMissed(exchange, row, queueId)
                || resume < 0
                || connection(exchange).clientId(position.group) == null) {
            return null;
        }
        replicator
                .logger()
                .info("a consumer has missed the reset of " + row + " queueId=" + queueId
                        + " while it was disconnected, and moves from offset=" + offset + " to offset=" + resume);
        return OffsetResponses.redirect(
                ResponseCode.PULL_OFFSET_MOVED,
                "the group was reset",
                resume,
                log.start(position.topic, queueId),
                log.queueEnd(position.topic, queueId));
    }

    private boolean hasMissed(Exchange exchange, String row, int queueId) {
        return !consumers.loaded.isEmpty()
                && !log.isStatic(RowNames.topic(row))
                && consumers.loaded.hasMissed(row, queueId, connection(exchange));
    }

    private Connection connection(Exchange exchange) {
        return ChannelConnection.of(controller, exchange.connection.channel());
    }

    void queried(Exchange exchange, String row, int queueId) {
        consumers.loaded.pickedUp(row, queueId, connection(exchange));
        resets.queried(row, queueId);
    }

    /** Returns whether to store a consumer's commit that is a request of its own. */
    boolean admitsCommit(Exchange exchange, String row, int queueId) {
        consumers.requested(row, queueId, exchange.connection.channel());
        if (!resets.isEmpty()) {
            resets.served(row, queueId, pulls.of(row).getOrDefault(queueId, -1L));
        }
        return admits(exchange, row, queueId, exchange.request.isOnewayRPC());
    }

    /** Returns whether to store a consumer's commit. Records a reset that the commit shows to be lost. */
    private boolean admits(Exchange exchange, String row, int queueId, boolean droppable) {
        if (droppable && hasMissed(exchange, row, queueId)) {
            return false;
        }
        if (resets.isEmpty()) {
            return true;
        }
        long offset = exchange.number("commitOffset");
        boolean slow = exchange.request.getLanguage() == LanguageCode.CPP || consumers.awaitsQuery(row, queueId);
        Commit decision = offset < 0 ? Commit.STORE : resets.commit(row, queueId, offset, droppable, slow);
        if (decision == Commit.LOSES_RESET) {
            recordLoss(exchange, row, queueId, offset);
        }
        return decision != Commit.DROP;
    }

    private void recordLoss(Exchange exchange, String row, int queueId, long offset) {
        long target = resets.target(row, queueId);
        replicator
                .logger()
                .warn("a consumer has ignored the reset of " + row + " queueId=" + queueId + " to offset=" + target
                        + ", and continues at offset=" + offset + "; stop the group's consumers, and reset it again");
        AdminCommand loss = AdminSession.of(exchange.connection.channel())
                .single(AdminCommand.Kind.REWIND, "reset lost: the consumer kept its own offset");
        try (AdminChanges.Request request = replicator.adminChanges().begin(row::equals)) {
            request.set(
                    loss, row, Collections.singletonMap(queueId, target), Collections.singletonMap(queueId, offset));
        }
    }
}
