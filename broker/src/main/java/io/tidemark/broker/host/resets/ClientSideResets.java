package io.tidemark.broker.host.resets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/**
 * Resets without {@code useServerSideResetOffset}, as in RocketMQ 4.9: the broker sends request 220 to the group's consumers,
 * which drop the queues and query their offsets again. They can commit old offsets until then, so the new offset is put back
 * before that query.
 *
 * <p>A Java client sleeps for 10 s per request, on a thread that also completes its own requests. More requests make those time out, and
 * it reconnects. So it is known by its id, and gets no second request for a queue before its query, which returns the latest offset.
 *
 * <p>If a rebalance that is in progress adds a queue that the request names, the client keeps two pull loops for it, and consumes every
 * message twice until it restarts. Consumers rebalance when they connect, and their queries wait for a load. So only an operator's
 * reset is sent to all consumers at once, as RocketMQ does. After a load, and if it connects later, a consumer is sent only the
 * queues that it pulls or commits without a query.
 */
final class ClientSideResets {
    private static final int RESET_CONSUMER_CLIENT_OFFSET = 220;

    /**
     * How long a reset waits for the query. The Java client pauses for 10 s and then rebalances, within another 20 s. POP
     * consumers never query.
     */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** The same for a reset that only the query delivers. The client may first pause for the group's other topics. */
    private static final long UNSENT_TIMEOUT_NANOS = 3 * TIMEOUT_NANOS;

    /** Within that pause, and after the client has dropped its queue. */
    private static final long WAKE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How long to wait for a consumer's other queues, because each request is a pause. It commits them all every 5 s. */
    private static final long GATHER_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final BrokerController controller;
    private final PluginLog logger;
    private final LongSupplier clock;

    /** The pending resets, by row name and queue id. */
    private final Map<List<Object>, Pending> pending = new ConcurrentHashMap<>();

    /** The last reset that was sent for each position, until its query. It outlasts {@link #cancel}, which no client learns of. */
    private final Map<List<Object>, Pending> unqueried = new ConcurrentHashMap<>();

    private final class Pending {
        final long offset;
        volatile long deadlineNanos = clock.getAsLong() + TIMEOUT_NANOS;

        /** The ids of the consumers that need not be sent this reset any more. */
        final Set<String> notified = ConcurrentHashMap.newKeySet();

        /** The consumers that have pulled or committed the queue since the reset, and when each did so first. */
        final Map<Channel, Long> holders = new ConcurrentHashMap<>();

        /** When to end the long polls of the consumers that were notified last; null if that is done. */
        volatile @Nullable Long wakeNanos;

        Pending(long offset) {
            this.offset = offset;
        }

        boolean isExpired() {
            return clock.getAsLong() - deadlineNanos >= 0;
        }

        void markSent() {
            long now = clock.getAsLong();
            wakeNanos = now + WAKE_NANOS;
            deadlineNanos = now + Math.max(TIMEOUT_NANOS, deadlineNanos - now);
        }
    }

    ClientSideResets(BrokerController controller, PluginLog logger, LongSupplier clock) {
        this.controller = controller;
        this.logger = logger;
        this.clock = clock;
    }

    void redirect(String row, Map<Integer, Long> offsets, boolean isLoad) {
        offsets.forEach((queueId, offset) -> pending.put(ConsumerResets.key(row, queueId), next(row, queueId, offset)));
        // POP uses the broker's table of resets even if pulls do not.
        offsets.forEach((queueId, offset) -> Symbol.ASSIGN_RESET.call(
                controller.getConsumerOffsetManager(), RowNames.topic(row), RowNames.group(row), queueId, offset));
        if (!isLoad) {
            consumers(row).forEach((channel, client) -> send(row, channel, client, reset -> true));
        }
    }

    private Pending next(String row, int queueId, long offset) {
        Pending reset = new Pending(offset);
        Pending earlier = unqueried.get(ConsumerResets.key(row, queueId));
        if (earlier != null && !earlier.isExpired()) {
            for (ClientChannelInfo client : consumers(row).values()) {
                if (client.getLanguage() == LanguageCode.JAVA && earlier.notified.contains(client.getClientId())) {
                    reset.notified.add(client.getClientId());
                    reset.wakeNanos = earlier.wakeNanos;
                    reset.deadlineNanos = clock.getAsLong() + UNSENT_TIMEOUT_NANOS;
                }
            }
        }
        return reset;
    }

    boolean awaitsQuery(String row, int queueId) {
        Pending reset = pending.get(ConsumerResets.key(row, queueId));
        return reset != null && !reset.isExpired();
    }

    /** Only a registered consumer counts. Another may give up its queues, and take them again in the rebalance that follows its heartbeat. */
    void requested(String row, int queueId, Channel channel) {
        Pending reset = pending.isEmpty() ? null : pending.get(ConsumerResets.key(row, queueId));
        if (reset != null) {
            ChannelConnection sender = ChannelConnection.of(controller, channel);
            consumers(row).keySet().stream()
                    .filter(consumer -> sender.isPairedWith(ChannelConnection.of(controller, consumer)))
                    .forEach(consumer -> reset.holders.putIfAbsent(consumer, clock.getAsLong()));
        }
    }

    /** Also sends the reset to the consumers that continue from their own offsets, as after a restart of the broker. */
    boolean isPending(String row, int queueId) {
        Pending reset = pending.get(ConsumerResets.key(row, queueId));
        if (reset != null) {
            sendToHolders(row, reset);
        }
        if (reset == null || reset.isExpired()) {
            if (reset != null && !reset.notified.isEmpty()) {
                logger.warn(
                        "no consumer queried " + row + " queueId=" + queueId + " after its reset; if the group does not"
                                + " use POP, stop its consumers and reset it again");
            }
            unqueried.computeIfPresent(ConsumerResets.key(row, queueId), (key, sent) -> sent.isExpired() ? null : sent);
            cancel(row, queueId);
            return false;
        }
        endLongPollsIfDue(row, queueId, reset);
        return true;
    }

    private void sendToHolders(String row, Pending reset) {
        consumers(row).forEach((channel, client) -> {
            Long sinceNanos = reset.holders.get(channel);
            if (sinceNanos == null || reset.notified.contains(client.getClientId())) {
                return;
            }
            if (reset.isExpired()
                    || clock.getAsLong() - sinceNanos >= GATHER_NANOS
                    || resets(row).values().stream().noneMatch(each -> each.holders.isEmpty())) {
                send(row, channel, client, each -> each.holders.containsKey(channel));
            }
        });
    }

    /**
     * A Java client moves its offset to the queue's end when a long poll from before the reset returns empty. After the client's
     * pause, that would overwrite the reset, and skip all messages in between.
     */
    private void endLongPollsIfDue(String row, int queueId, Pending reset) {
        Long dueNanos = reset.wakeNanos;
        if (dueNanos != null && clock.getAsLong() - dueNanos >= 0) {
            reset.wakeNanos = null;
            controller.getPullRequestHoldService().notifyMessageArriving(RowNames.topic(row), queueId, Long.MAX_VALUE);
        }
    }

    void cancel(String row, int queueId) {
        pending.remove(ConsumerResets.key(row, queueId));
        Symbol.ERASE_RESET.call(
                controller.getConsumerOffsetManager(), RowNames.topic(row), RowNames.group(row), queueId);
    }

    /** mqadmin resets a stopped group with synchronous commits, and that reset replaces the earlier one. */
    void afterSynchronousCommit(String row, int queueId) {
        if (pending.containsKey(ConsumerResets.key(row, queueId))
                && consumers(row).isEmpty()) {
            cancel(row, queueId);
        }
    }

    void beforeQuery(BrokerOffsets table, String row, int queueId) {
        unqueried.remove(ConsumerResets.key(row, queueId));
        pending.computeIfPresent(ConsumerResets.key(row, queueId), (position, reset) -> {
            table.commit(row, queueId, reset.offset);
            return null;
        });
    }

    private Map<Channel, ClientChannelInfo> consumers(String row) {
        return Exchange.consumers(controller, RowNames.group(row));
    }

    /** Returns a row's pending resets, by queue id. */
    private Map<Integer, Pending> resets(String row) {
        Map<Integer, Long> positions =
                controller.getConsumerOffsetManager().getOffsetTable().get(row);
        Map<Integer, Pending> resets = new TreeMap<>();
        for (int queueId : positions == null ? Collections.<Integer>emptySet() : positions.keySet()) {
            resets.compute(queueId, (id, none) -> pending.get(ConsumerResets.key(row, id)));
        }
        return resets;
    }

    /** Sends a consumer one request with the selected resets of a row, except those that it has been sent. */
    private void send(String row, Channel channel, ClientChannelInfo client, Predicate<Pending> isSelected) {
        Map<Integer, Long> offsets = new TreeMap<>();
        resets(row).forEach((queueId, reset) -> {
            if (isSelected.test(reset) && channel.isActive() && reset.notified.add(client.getClientId())) {
                unqueried.put(ConsumerResets.key(row, queueId), reset);
                offsets.put(queueId, reset.offset);
                reset.markSent();
            }
        });
        if (!offsets.isEmpty()) {
            String brokerName = controller.getBrokerConfig().getBrokerName();
            channel.writeAndFlush(request(row, brokerName, offsets, client.getLanguage()))
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }
    }

    /** Builds request 220. The header and body classes are in a different package in each major version. */
    static RemotingCommand request(String row, String brokerName, Map<Integer, Long> offsets, LanguageCode language) {
        boolean asList = language == LanguageCode.CPP;
        StringJoiner body = asList
                ? new StringJoiner(",", "{\"offsetTable\":[", "]}")
                : new StringJoiner(",", "{\"offsetTable\":{", "}}");
        offsets.forEach((queueId, offset) -> {
            // Tidemark stores only names that need no escaping in JSON.
            String queue = "{\"brokerName\":\"" + brokerName + "\",\"queueId\":" + queueId + ",\"topic\":\""
                    + RowNames.topic(row) + '"';
            body.add(asList ? queue + ",\"offset\":" + offset + '}' : queue + "}:" + offset);
        });
        RemotingCommand request = RemotingCommand.createRequestCommand(RESET_CONSUMER_CLIENT_OFFSET, null);
        request.addExtField("topic", RowNames.topic(row));
        request.addExtField("group", RowNames.group(row));
        request.addExtField("timestamp", "0");
        request.addExtField("isForce", "true");
        request.setBody(body.toString().getBytes(UTF_8));
        request.markOnewayRPC();
        return request;
    }
}
