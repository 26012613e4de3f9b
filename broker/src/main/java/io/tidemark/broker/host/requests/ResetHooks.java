package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.offsets.PullOffsets;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.resets.ConsumerResets;
import io.tidemark.broker.lag.SentResets;
import io.tidemark.broker.lag.SentResets.Commit;
import io.tidemark.broker.lag.SentResets.Delivery;
import io.tidemark.broker.survivor.Position;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.AdminCommand;
import java.util.Collections;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** Shows resets, pulls and commits to {@link SentResets}, and carries out its decisions. Thread-safe. */
public final class ResetHooks {

    private final Replicator replicator;
    private final SentResets resets;
    private final ConsumerResets consumers;
    final PullOffsets pulls;
    private final Predicate<String> isStaticTopic;

    public ResetHooks(
            Replicator replicator,
            SentResets resets,
            ConsumerResets consumers,
            PullOffsets pulls,
            Predicate<String> isStaticTopic) {
        this.replicator = replicator;
        this.resets = resets;
        this.consumers = consumers;
        this.pulls = pulls;
        this.isStaticTopic = isStaticTopic;
    }

    /** Whether pulls need not be reported at the moment. */
    boolean isIdle() {
        return resets.isEmpty() && !pulls.needsRequests;
    }

    /** Makes a reset and follows it. Consumers of a static topic never name the table's offsets, so its resets cannot be followed. */
    public void send(
            String row, Map<Integer, Long> before, Map<Integer, Long> after, Delivery delivery, Runnable change) {
        if (RowNames.isReplicated(row) && !isStaticTopic.test(RowNames.topic(row))) {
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

    void queried(String row, int queueId) {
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
        if (resets.isEmpty()) {
            return true;
        }
        long offset = exchange.number("commitOffset");
        Commit decision = offset < 0
                ? Commit.STORE
                : resets.commit(row, queueId, offset, droppable, exchange.request.getLanguage() == LanguageCode.CPP);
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
