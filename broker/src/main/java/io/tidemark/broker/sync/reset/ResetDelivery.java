package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Consumers;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Brings a row's resets to the consumers that no redirected pull reaches. POP consumers get them from RocketMQ's table of assigned resets.
 * Without {@code useServerSideResetOffset}, push consumers get request 220, as on a stock broker. Guarded by {@link Resets}.
 *
 * <p>If a rebalance that is in progress adds a queue that request 220 names, the Java client keeps two pull loops for it, and consumes every
 * message twice until it restarts. Consumers rebalance when they connect. So only a new reset is sent to all consumers at once, as RocketMQ
 * does. After a load, and if it connects later, a consumer is sent only the queues that it commits without a query or a pull.
 */
final class ResetDelivery {
    /** Within the Java client's pause of 10 s, and after it has dropped its queue. */
    static final long WAKE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How long to wait for a consumer's other queues, because each request is a pause. It commits them all every 5 s. */
    static final long GATHER_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final Consumers consumers;

    ResetDelivery(Consumers consumers) {
        this.consumers = consumers;
    }

    /** Delivers resets that have just been made in Tidemark or loaded. */
    void begin(String row, Map<Integer, Reset> resets, boolean isLoad, long nowNanos) {
        assign(row, resets);
        if (!isLoad && !consumers.usesServerSide()) {
            for (Client client : consumers.registered(row)) {
                send(row, resets, client, reader -> true, nowNanos);
            }
        }
        endLongPolls(row, resets);
    }

    /** Takes over resets that RocketMQ has just assigned or sent for an admin tool. */
    void adopt(String row, Map<Integer, Reset> resets, boolean observes, long nowNanos) {
        if (consumers.usesServerSide()) {
            resets.values().forEach(reset -> reset.isAssigned = true);
        } else {
            for (Client client : consumers.registered(row)) {
                if (observes || client.acceptsResetRequests()) {
                    resets.values().forEach(reset -> sent(reset, reset.reader(client, nowNanos), nowNanos));
                }
            }
        }
        if (!observes) {
            if (!consumers.usesServerSide()) {
                assign(row, resets);
            }
            endLongPolls(row, resets);
        }
    }

    private void assign(String row, Map<Integer, Reset> resets) {
        Map<Integer, Long> targets = new TreeMap<>();
        resets.forEach((queueId, reset) -> targets.put(queueId, reset.target));
        boolean isAssigned = consumers.assign(row, targets);
        resets.values().forEach(reset -> reset.isAssigned = isAssigned);
    }

    /** A consumer on an idle queue would otherwise pull again only when its long poll times out. */
    private void endLongPolls(String row, Map<Integer, Reset> resets) {
        resets.keySet().forEach(queueId -> consumers.endLongPolls(row, queueId));
    }

    /**
     * Reports a pull that was served at an old offset. A Java client moves its offset to the queue's end when such a long poll returns
     * empty. After its pause, that would overwrite the reset, so the poll must end before.
     */
    static void servedOldPull(Reset reset, Reader reader, long nowNanos) {
        if (reader.wasSentRequest && reader.willQuery() && reset.wakeNanos == null) {
            reset.wakeNanos = nowNanos + WAKE_NANOS;
        }
    }

    /** Ends the long polls and sends the requests that are due. */
    void tick(String row, Map<Integer, Reset> resets, long nowNanos) {
        resets.forEach((queueId, reset) -> {
            if (reset.wakeNanos != null && nowNanos - reset.wakeNanos >= 0) {
                reset.wakeNanos = null;
                consumers.endLongPolls(row, queueId);
            }
            for (int i = 0; i < reset.readers.size() && reset.state == Reset.State.WAITING; i++) {
                Reader reader = reset.readers.get(i);
                if (isUntoldHolder(reader)
                        && nowNanos - reader.sinceNanos >= GATHER_NANOS
                        && !consumers.usesServerSide()) {
                    consumers.registered(row).stream()
                            .filter(reader.client::mayBe)
                            .forEach(client -> send(row, resets, client, ResetDelivery::isUntoldHolder, nowNanos));
                }
            }
        });
    }

    /** A consumer that is not registered gives up its queues, and takes them again in the rebalance that follows its heartbeat. */
    private static boolean isUntoldHolder(Reader reader) {
        return reader.state == Reader.State.UNTOLD && reader.wasSeenRegistered && reader.asked == Reader.NONE;
    }

    /** Sends a client one request with the resets that wait, except those that it was told of. */
    private void send(
            String row, Map<Integer, Reset> resets, Client client, Predicate<Reader> isSelected, long nowNanos) {
        if (!client.acceptsResetRequests() || !client.link.isOpen()) {
            return;
        }
        Map<Integer, Long> targets = new TreeMap<>();
        resets.forEach((queueId, reset) -> {
            Reader reader = reset.state == Reset.State.WAITING ? reset.reader(client, nowNanos) : null;
            if (reader != null && reader.state == Reader.State.UNTOLD && isSelected.test(reader)) {
                targets.put(queueId, reset.target);
                sent(reset, reader, nowNanos);
            }
        });
        if (!targets.isEmpty()) {
            consumers.sendReset(client, row, targets);
        }
    }

    private static void sent(Reset reset, Reader reader, long nowNanos) {
        reader.tell(reset.target, true, nowNanos);
        reset.wakeNanos = nowNanos + WAKE_NANOS;
    }
}
