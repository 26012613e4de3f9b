package io.tidemark.broker.host.resets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.tidemark.broker.host.release.Symbol;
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

    /**
     * How long a consumer that connects after a reset has for its query. A Java client that gets the request during its first
     * rebalance keeps two pull loops for each queue, and consumes every message twice until it restarts.
     */
    private static final long FIRST_QUERY_NANOS = TimeUnit.SECONDS.toNanos(3);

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

        /** When to notify each consumer that has connected since the reset, by its id. */
        final Map<String, Long> dueNanos = new ConcurrentHashMap<>();

        /** When to end the long polls of the consumers that were notified last; null if that is done. */
        volatile @Nullable Long wakeNanos;

        Pending(long offset) {
            this.offset = offset;
        }

        boolean isExpired() {
            return clock.getAsLong() - deadlineNanos >= 0;
        }

        /** The first call for a consumer starts its time for a query, and keeps the reset from expiring meanwhile. */
        boolean isDue(String clientId) {
            long now = clock.getAsLong();
            long due = dueNanos.computeIfAbsent(clientId, id -> now + FIRST_QUERY_NANOS);
            if (deadlineNanos - due < FIRST_QUERY_NANOS) {
                deadlineNanos = due + FIRST_QUERY_NANOS;
            }
            return now - due >= 0;
        }
    }

    ClientSideResets(BrokerController controller, PluginLog logger, LongSupplier clock) {
        this.controller = controller;
        this.logger = logger;
        this.clock = clock;
    }

    void redirect(String row, Map<Integer, Long> offsets) {
        offsets.forEach((queueId, offset) -> pending.put(ConsumerResets.key(row, queueId), next(row, queueId, offset)));
        // POP uses the broker's table of resets even if pulls do not.
        offsets.forEach((queueId, offset) -> Symbol.ASSIGN_RESET.call(
                controller.getConsumerOffsetManager(), RowNames.topic(row), RowNames.group(row), queueId, offset));
        notifyConsumers(row, clientId -> true);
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

    /** Also notifies the consumers that have connected since the reset and do not query, as after a restart of the broker. */
    boolean isPending(String row, int queueId) {
        Pending reset = pending.get(ConsumerResets.key(row, queueId));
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
        if (consumers(row).values().stream().anyMatch(client -> !reset.notified.contains(client.getClientId()))) {
            notifyConsumers(row, reset::isDue);
        }
        endLongPollsIfDue(row, queueId, reset);
        return true;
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

    private void notifyConsumers(String row, Predicate<String> isDue) {
        Map<Integer, Long> positions =
                controller.getConsumerOffsetManager().getOffsetTable().get(row);
        Set<Integer> queueIds = positions == null ? Collections.emptySet() : positions.keySet();
        consumers(row).forEach((channel, client) -> {
            if (!isDue.test(client.getClientId())) {
                return;
            }
            Map<Integer, Long> offsets = new TreeMap<>();
            for (int queueId : queueIds) {
                Pending reset = pending.get(ConsumerResets.key(row, queueId));
                if (reset != null && channel.isActive() && reset.notified.add(client.getClientId())) {
                    unqueried.put(ConsumerResets.key(row, queueId), reset);
                    offsets.put(queueId, reset.offset);
                    reset.wakeNanos = clock.getAsLong() + WAKE_NANOS;
                }
            }
            if (!offsets.isEmpty()) {
                String brokerName = controller.getBrokerConfig().getBrokerName();
                channel.writeAndFlush(request(row, brokerName, offsets, client.getLanguage()))
                        .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            }
        });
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
