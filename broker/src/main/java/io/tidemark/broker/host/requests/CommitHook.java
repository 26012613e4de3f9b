package io.tidemark.broker.host.requests;

import static io.tidemark.broker.sync.table.WaitingCommit.ONLY_IN_BROKER;

import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.resets.RocketMqConsumers;
import io.tidemark.broker.lag.LagTracker;
import io.tidemark.broker.sync.BrokerEvents;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.table.DurabilityListener;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.WaitingCommit;
import io.tidemark.broker.wire.AdminCommand;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/**
 * Handles request 15, which commits one offset. In the full mode, a synchronous commit succeeds only if {@link WaitingCommit#decide} says
 * so, or if it is an admin tool's: a tool stops at the first error, which would leave its command half done. Thread-safe.
 */
final class CommitHook implements Exchange.Handler {
    private static final String IGNORED = "the offset was not stored: the queue was reset, and its consumers have not"
            + " followed the reset yet; query the group's offset, and continue from there";

    private final Replicator replicator;
    private final BrokerEvents events;
    private final LagTracker lag;
    private final BrokerOffsets offsets;
    private final RocketMqConsumers consumers;
    private final @Nullable SurvivorHooks survivors;
    private final AdminHooks admin;

    /** The response to one commit that has passed the stock processor. */
    private static final class Reply implements DurabilityListener {
        private final Exchange exchange;

        /** Set before the commit is reported. */
        volatile @Nullable RemotingCommand stock;

        volatile boolean mayFail = true;

        Reply(Exchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void durable() {
            exchange.respond(stock);
        }

        @Override
        public void notDurable(String remark) {
            exchange.respond(mayFail ? error(remark) : stock);
        }
    }

    CommitHook(
            Replicator replicator,
            LagTracker lag,
            BrokerOffsets offsets,
            RocketMqConsumers consumers,
            @Nullable SurvivorHooks survivors,
            AdminHooks admin) {
        this.replicator = replicator;
        this.events = replicator.events();
        this.lag = lag;
        this.offsets = offsets;
        this.consumers = consumers;
        this.survivors = survivors;
        this.admin = admin;
    }

    @Override
    public @Nullable RemotingCommand handle(Exchange exchange) throws Exception {
        String row = exchange.row();
        if (row == null) {
            return exchange.process();
        }
        Client client = consumers.client(exchange, exchange.field("consumerGroup"));
        boolean isOneway = exchange.request.isOnewayRPC();
        AdminCommand command = Sender.mayBeTool(client, isOneway) && RowNames.isReplicated(row)
                ? admin.commandOf(exchange, row)
                : null;
        Sender sender = Sender.ofCommit(client, isOneway, command != null);
        long sent = exchange.number("commitOffset");
        if (survivors != null) {
            survivors.correctCommit(exchange, sender);
        }
        return RowNames.isReplicated(row) ? commit(exchange, row, sender, command, sent) : exchange.process();
    }

    @Override
    public @Nullable RemotingCommand afterError(Exchange exchange, @Nullable RemotingCommand stock) {
        return withoutTidemark(exchange, stock, BrokerEvents.INTERNAL_ERROR);
    }

    /** @param sent the offset that the request had before a survivor's correction */
    private @Nullable RemotingCommand commit(
            Exchange exchange, String row, Sender sender, @Nullable AdminCommand command, long sent) throws Exception {
        int queueId = exchange.queueId();
        long offset = exchange.number("commitOffset");
        Reply reply = new Reply(exchange);
        WaitingCommit waiter = isAwaited(exchange)
                ? events.beginCommit(row, consumers.isStatic(row) ? WaitingCommit.ANY_QUEUE : queueId, sent, reply)
                : null;
        if (offset >= 0 && !events.resets().commit(sender, row, queueId, offset)) {
            sawCommit(exchange, row, queueId);
            return exchange.request.isOnewayRPC() ? null : ignored(exchange, sender);
        }
        events.beforeChange(row);
        long before = Rows.offset(offsets.rows(), row, queueId);
        RemotingCommand response = admin.commit(exchange, sender, row, before, command);
        if (response == null || !Exchange.succeeded(response)) {
            return response;
        }
        long after = Rows.offset(offsets.rows(), row, queueId);
        boolean byAdmin = sender.kind == Sender.Kind.TOOL && (after < before || admin.isInCommand(exchange));
        report(exchange, row, sender, after < before, byAdmin);
        RemotingCommand immediate = waiter == null ? response : failAtOnce(exchange, sender, response, sent, after);
        reply.stock = response;
        reply.mayFail = !byAdmin || replicator.isStrict();
        events.committed(row, queueId, immediate == null ? waiter : null);
        return immediate;
    }

    private void report(Exchange exchange, String row, Sender sender, boolean movedBack, boolean byAdmin) {
        if (sender.isOutsider()) {
            lag.touch(row);
        } else {
            sawCommit(exchange, row, exchange.queueId());
        }
        if (movedBack && exchange.request.isOnewayRPC()) {
            events.movedBack(row);
        } else if (movedBack || byAdmin) {
            events.resetByCommit(row);
        }
    }

    private void sawCommit(Exchange exchange, String row, int queueId) {
        lag.touch(row);
        lag.requested(row, queueId, exchange.connection.channel());
    }

    /**
     * Returns the response to a commit whose offset Tidemark will not get, or null if the commit must wait for Tidemark.
     *
     * @param after the position's offset in the broker's table
     */
    private @Nullable RemotingCommand failAtOnce(
            Exchange exchange, Sender sender, RemotingCommand stock, long sent, long after) {
        if (wasIgnored(stock) && after != sent) {
            return ignored(exchange, sender);
        }
        long corrected = exchange.number("commitOffset");
        if (corrected != sent) {
            return error("the broker has stored offset=" + corrected + " instead, because offset=" + sent
                    + " counts messages that this master never got; query the group's offset, and continue from there");
        }
        return exchange.queueId() < 0 || exchange.field("commitOffset").startsWith("-")
                ? withoutTidemark(exchange, stock, "Tidemark stores no negative offset or queue id; commit 0 or more")
                : null;
    }

    /**
     * While a server-side reset is pending, RocketMQ ignores commits, and says so only in the remark. The remark is empty if the broker
     * has forwarded a static topic's commit.
     */
    private static boolean wasIgnored(RemotingCommand stock) {
        return stock.getRemark() != null && !stock.getRemark().isEmpty();
    }

    /** Returns the response to a commit that was ignored because of a reset. */
    private RemotingCommand ignored(Exchange exchange, Sender sender) {
        return !isAwaited(exchange)
                        || (sender.isOutsider() && (admin.isInCommand(exchange) || beginsQueueReset(exchange)))
                ? RemotingCommand.createResponseCommand(Exchange.SUCCESS, "Offset has been previously reset")
                : error(IGNORED);
    }

    /**
     * Whether a commit has the form with which RocketMQ 5's admin tools begin the reset of one queue. After an error, they would not send
     * the reset itself. The consumers of RocketMQ 5 name the broker.
     */
    private static boolean beginsQueueReset(Exchange exchange) {
        return exchange.request.getLanguage() == LanguageCode.JAVA
                && exchange.request.getVersion() >= OffsetResponses.V5_0_0
                && exchange.field("bname").isEmpty()
                && !AdminSession.of(exchange.connection.channel()).isConsumer();
    }

    /** Returns the response to a commit that the stock processor has handled, and that Tidemark does not get. */
    private @Nullable RemotingCommand withoutTidemark(
            Exchange exchange, @Nullable RemotingCommand stock, String cause) {
        if (stock == null || !Exchange.succeeded(stock) || !isAwaited(exchange) || isOfTool(exchange)) {
            return stock;
        }
        return error(wasIgnored(stock) ? IGNORED : ONLY_IN_BROKER + cause);
    }

    /** A monitor reads a group's progress too, and may share its connection with a consumer. */
    private boolean isOfTool(Exchange exchange) {
        return admin.isInCommand(exchange)
                && !AdminSession.of(exchange.connection.channel()).isConsumer();
    }

    /** An observer responds as a stock broker does, and so does each broker for a row that Tidemark does not keep. */
    private boolean isAwaited(Exchange exchange) {
        String row = exchange.request.isOnewayRPC() || replicator.observes() ? null : exchange.row();
        return row != null && RowNames.isReplicated(row) && RowNames.isStorable(row);
    }

    private static RemotingCommand error(String remark) {
        return RemotingCommand.createResponseCommand(Exchange.SYSTEM_ERROR, remark);
    }
}
