package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Consumers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** RocketMQ's ways to move consumers, in memory. The maps are by the result of {@link #key}. */
public class FakeConsumers implements Consumers {
    public final Map<String, Long> assigned = new ConcurrentHashMap<>();
    public final Map<String, Long> pulled = new ConcurrentHashMap<>();
    public final List<Client> registered = new CopyOnWriteArrayList<>();

    /** The requests 220, each like {@code a {0=100}}. */
    public final List<String> sent = new CopyOnWriteArrayList<>();

    public final AtomicInteger wakeUps = new AtomicInteger();

    public volatile boolean usesServerSide = true;

    /** False for RocketMQ 4.9. */
    public volatile boolean canAssign = true;

    public volatile boolean isStatic;

    /** A connection that a test can close. */
    public static final class Link implements Client.Link {
        private final String host;
        private final boolean isSecondary;
        public volatile boolean isOpen = true;

        public Link(String host, boolean isSecondary) {
            this.host = host;
            this.isSecondary = isSecondary;
        }

        @Override
        public String host() {
            return host;
        }

        @Override
        public String address() {
            return host + ":5000";
        }

        @Override
        public boolean isSecondary() {
            return isSecondary;
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }
    }

    /** Returns a registered Java push consumer on a host of its own. */
    public static Client pushConsumer(String id) {
        return new Client(new Link(id, false), id, Client.Style.PUSH, Client.Language.JAVA);
    }

    public static String key(String row, int queueId) {
        return row + "/" + queueId;
    }

    @Override
    public boolean usesServerSide() {
        return usesServerSide;
    }

    @Override
    public boolean assign(String row, Map<Integer, Long> offsets) {
        if (canAssign) {
            offsets.forEach((queueId, offset) -> assigned.put(key(row, queueId), offset));
        }
        return canAssign;
    }

    @Override
    public boolean isAssigned(String row, int queueId) {
        return assigned.containsKey(key(row, queueId));
    }

    @Override
    public void unassign(String row, int queueId) {
        assigned.remove(key(row, queueId));
    }

    @Override
    public void endLongPolls(String row, int queueId) {
        wakeUps.incrementAndGet();
    }

    @Override
    public List<Client> registered(String row) {
        return registered;
    }

    @Override
    public void sendReset(Client client, String row, Map<Integer, Long> offsets) {
        sent.add(client.id + " " + offsets);
    }

    @Override
    public long pulledTo(String row, int queueId) {
        return pulled.getOrDefault(key(row, queueId), -1L);
    }

    @Override
    public boolean isStatic(String row) {
        return isStatic;
    }
}
