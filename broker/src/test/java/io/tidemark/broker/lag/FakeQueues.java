package io.tidemark.broker.lag;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Queues in memory, all with the same messages. A message was stored at 1,000 times its offset plus 1, in milliseconds. */
final class FakeQueues implements Queues {
    long start;
    long end;
    int reads;
    boolean hasProxy;
    final Map<Long, Integer> tags = new HashMap<>();
    final Set<String> subscribed = new HashSet<>();

    @Nullable
    Set<Integer> filter;

    @Override
    public long start(String topic, int queueId) {
        return start;
    }

    @Override
    public long end(String topic, int queueId) {
        return end;
    }

    @Override
    public long storeMillis(String topic, int queueId, long offset) {
        reads++;
        return 1_000 * offset + 1;
    }

    @Override
    public long firstMatch(String topic, int queueId, long from, long to, Set<Integer> tagCodes) {
        return LongStream.range(from, to)
                .filter(offset -> tagCodes.contains(tags.getOrDefault(offset, 0)))
                .findFirst()
                .orElse(to);
    }

    @Override
    public @Nullable Set<Integer> tagCodes(String topic, String group) {
        return filter;
    }

    @Override
    public Set<String> subscribedTopics(String group) {
        return subscribed;
    }

    @Override
    public boolean hasProxy() {
        return hasProxy;
    }
}
