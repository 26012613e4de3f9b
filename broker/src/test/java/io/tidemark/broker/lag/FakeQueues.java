package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Queues in memory, all with the same messages. A message was stored at 1,000 times its offset plus 1, in milliseconds. */
final class FakeQueues implements Queues {
    long start;
    long end;
    int readable = 1;
    int writable;
    List<Subscriber> subscribers = List.of();
    long deadLetters;
    int consumers;

    @Nullable
    QueueClient lockHolder;

    final Map<Integer, Long> pulled = new HashMap<>();

    @Nullable
    QueueCause restriction;

    int reads;
    boolean hasProxy;
    final Map<Long, Integer> tags = new HashMap<>();
    final Set<String> subscribed = new HashSet<>();

    @Nullable
    Set<Integer> filter;

    final Set<String> topics = new HashSet<>();

    Set<String> groups = Set.of();
    Set<String> pulling = Set.of();

    @Override
    public Set<String> topics() {
        return topics;
    }

    @Override
    public Set<String> groups() {
        return groups;
    }

    @Override
    public Set<String> groupsWith(Subscriber.Style style) {
        return style == Subscriber.Style.PULL ? pulling : Set.of();
    }

    @Override
    public Map<String, String> route(String topic) {
        return Map.of("broker-x", "10.0.0.3:10911");
    }

    @Override
    public long localStart(String topic, int queueId) {
        return start(topic, queueId);
    }

    @Override
    public long start(String topic, int queueId) {
        return start;
    }

    @Override
    public long end(String topic, int queueId) {
        return topic.startsWith("%DLQ%") ? deadLetters : end;
    }

    @Override
    public long storeMillis(String topic, int queueId, long offset) {
        reads++;
        return 1_000 * offset + 1;
    }

    @Override
    public int readable(String topic) {
        return topic.startsWith("%DLQ%") ? 1 : readable;
    }

    @Override
    public @Nullable Filter filter(String topic, String group) {
        Set<Integer> codes = filter;
        if (codes == null || codes.isEmpty()) {
            return codes == null ? null : Filter.ALL;
        }
        return (queueId, from, to) -> LongStream.range(from, to)
                .filter(offset -> codes.contains(tags.getOrDefault(offset, 0)))
                .findFirst()
                .orElse(to);
    }

    @Override
    public int consumers(String group) {
        return consumers;
    }

    @Override
    public QueueClient client(String group, Object connection) {
        return new QueueClient(connection.toString(), "address");
    }

    @Override
    public @Nullable QueueClient lockHolder(String topic, String group, int queueId) {
        return lockHolder;
    }

    @Override
    public Set<String> subscribedTopics(String group) {
        return subscribed;
    }

    @Override
    public boolean resetsOnServer() {
        return true;
    }

    @Override
    public boolean hasProxy() {
        return hasProxy;
    }

    @Override
    public int writable(String topic) {
        return writable;
    }

    @Override
    public Map<String, List<Subscriber>> subscribers() {
        return Map.of("billing", subscribers);
    }

    @Override
    public Map<Integer, Long> pulled(String row) {
        return pulled;
    }

    @Override
    public @Nullable QueueCause restriction(String topic, String group) {
        return restriction;
    }
}
