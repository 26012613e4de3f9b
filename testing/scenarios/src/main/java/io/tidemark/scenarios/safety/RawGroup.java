package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.SingleRequest;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * A producer and a consumer group, made of single requests. The group has no memory: like a new consumer, it asks the
 * broker for its offsets each time. All counts and offsets are per queue. Owned by one thread.
 */
public final class RawGroup {

    /** The Go client's timeout for an offset query, the shortest of RocketMQ's clients. */
    public static final Duration QUERY_TIMEOUT = Duration.ofSeconds(3);

    private static final int PULL_MESSAGES_MAX = 32;

    /** Finds the offset at which the group starts in a queue, or none if it must try again later. */
    private interface Start {
        OptionalLong of(int queueId) throws IOException;
    }

    private final String topic;
    private final String name;
    private final List<Long> deliveries = new ArrayList<>();
    private final Set<Long> stored = new HashSet<>();
    private long nextId;

    RawGroup(Side side) {
        this.topic = side.topic();
        this.name = side.group();
    }

    public static long idOf(MessageExt message) {
        return ByteBuffer.wrap(message.getBody()).getLong();
    }

    /** Sends messages to each queue, and waits until a consumer can read them. */
    public void send(Broker broker, int messages) throws IOException {
        long end = broker.admin().ends(topic, 1).getOrDefault(0, 0L) + messages;
        send(broker, messages, Map.of());
        broker.process()
                .await(
                        "the queues of " + broker + " end at " + end,
                        () -> broker.admin().ends(topic, Traffic.QUEUES).equals(IdleGroup.allAt(end)));
    }

    /** Sends messages with a delay level to each queue, and waits until the schedule topic has them. */
    public void sendDelayed(Broker broker, int level, int messages) throws IOException {
        send(broker, messages, Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, Integer.toString(level)));
        broker.awaitDispatched();
    }

    /** Sends one message to each queue, and consumes what has arrived. */
    public void sendAndConsume(Broker broker) throws IOException {
        send(broker, 1, Map.of());
        consumeUpTo(broker, Long.MAX_VALUE);
    }

    /** Adds the messages of a delay level in a broker's log to those that the group has to receive. */
    void expectScheduled(Broker broker, int level) throws IOException {
        broker.admin()
                .read(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, level - 1)
                .forEach(message -> stored.add(idOf(message)));
    }

    /** Consumes each queue up to an offset. Commits with a pull, which never waits for Tidemark. */
    public void consumeUpTo(Broker broker, long end) throws IOException {
        consume(broker, end, queueId -> OptionalLong.of(start(broker, queueId)));
    }

    /** Consumes each queue up to an offset, and then commits with request 15. Clients do not commit with pulls from a slave. */
    public void consumeOnSlave(Broker slave, long end) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            read(slave, queueId, start(slave, queueId), end);
        }
        commit(slave, end);
    }

    /**
     * Consumes as the C++ and Go clients do. They take a query that times out as "never committed", and start at the
     * queue's end. After an error or a negative offset, they try again later.
     */
    public void consumeAs(LanguageCode language, Broker broker, long end) throws IOException {
        consume(broker, end, queueId -> {
            Optional<RemotingCommand> response = query(language, broker, queueId);
            return response.isEmpty() || response.get().getCode() == ResponseCode.QUERY_NOT_FOUND
                    ? OptionalLong.of(queueEnd(broker, queueId))
                    : offsetIn(response.get()).stream()
                            .filter(offset -> offset >= 0)
                            .findAny();
        });
    }

    /** Sends request 14 in a client's language. Returns no response after {@link #QUERY_TIMEOUT}. */
    public Optional<RemotingCommand> query(LanguageCode language, Broker broker, int queueId) throws IOException {
        Map<String, ?> fields = Map.of("topic", topic, "consumerGroup", name, "queueId", queueId);
        return new SingleRequest(language, RequestCode.QUERY_CONSUMER_OFFSET, fields).send(broker, QUERY_TIMEOUT);
    }

    /** Returns the offset in a response to request 14, or none if the response is an error. */
    public static OptionalLong offsetIn(RemotingCommand response) {
        return response.getCode() == ResponseCode.SUCCESS
                ? OptionalLong.of(number(response, "offset"))
                : OptionalLong.empty();
    }

    /** Commits an offset for each queue with a synchronous request 15. */
    public void commit(Broker broker, long offset) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            broker.admin().commit(topic, name, queueId, offset);
        }
    }

    /** Like {@link #commit}, but goes on after an error, as a consumer with oneway commits does. */
    public void tryCommit(Broker broker, long offset) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            Map<String, ?> fields =
                    Map.of("topic", topic, "consumerGroup", name, "queueId", queueId, "commitOffset", offset);
            new SingleRequest(LanguageCode.JAVA, RequestCode.UPDATE_CONSUMER_OFFSET, fields)
                    .send(broker, QUERY_TIMEOUT);
        }
    }

    /** Consumes the rest of a broker's log, and returns all that the group has received from any broker. */
    public Received drain(Broker broker) throws IOException {
        consumeUpTo(broker, Long.MAX_VALUE);
        stored.addAll(storedIn(broker));
        return new Received(Set.copyOf(stored), List.copyOf(deliveries));
    }

    /** Returns how many of the sent messages the group has not received, whether or not a broker still has them. */
    public long unreceived() {
        return nextId - Set.copyOf(deliveries).size();
    }

    /** Returns the ids of the messages in a broker's queues. */
    public Set<Long> storedIn(Broker broker) throws IOException {
        Set<Long> ids = new HashSet<>();
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            broker.admin().read(topic, queueId).forEach(message -> ids.add(idOf(message)));
        }
        return ids;
    }

    private void send(Broker broker, int messages, Map<String, String> properties) throws IOException {
        for (int i = 0; i < messages * Traffic.QUEUES; i++) {
            byte[] body = ByteBuffer.allocate(Long.BYTES).putLong(nextId++).array();
            broker.admin().send(topic, i % Traffic.QUEUES, properties, body);
        }
    }

    private void consume(Broker broker, long end, Start start) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            OptionalLong offset = start.of(queueId);
            if (offset.isPresent()) {
                long reached = read(broker, queueId, offset.getAsLong(), end);
                broker.admin().sendPull(topic, name, queueId, reached, 1, true);
            }
        }
    }

    /** Pulls until {@code end} or the queue's end, follows the broker's corrections, and returns the next offset. */
    private long read(Broker broker, int queueId, long start, long end) throws IOException {
        long offset = start;
        while (offset < end) {
            int max = (int) Math.min(PULL_MESSAGES_MAX, end - offset);
            RemotingCommand response = broker.admin().sendPull(topic, name, queueId, offset, max, false);
            switch (response.getCode()) {
                case ResponseCode.SUCCESS ->
                    MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()))
                            .forEach(message -> deliveries.add(idOf(message)));
                case ResponseCode.PULL_NOT_FOUND, ResponseCode.PULL_OFFSET_MOVED -> {}
                default -> throw new IOException("a pull from " + broker + " failed: " + response);
            }
            long next = number(response, "nextBeginOffset");
            if (next == offset && response.getCode() == ResponseCode.PULL_NOT_FOUND) {
                break;
            }
            offset = next;
        }
        return offset;
    }

    private long start(Broker broker, int queueId) throws IOException {
        Optional<Long> committed = broker.admin().queryOffset(topic, name, queueId);
        return committed.isPresent() ? committed.get() : queueEnd(broker, queueId);
    }

    private long queueEnd(Broker broker, int queueId) throws IOException {
        return broker.admin().ends(topic, Traffic.QUEUES).getOrDefault(queueId, 0L);
    }

    private static long number(RemotingCommand response, String field) {
        return Long.parseLong(String.valueOf(response.getExtFields().get(field)));
    }
}
