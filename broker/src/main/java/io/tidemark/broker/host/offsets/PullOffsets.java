package io.tidemark.broker.host.offsets;

import io.tidemark.broker.host.release.Symbol;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** How far each group has pulled. RocketMQ 5 keeps this table itself; for 4.9, it is filled from the requests. Thread-safe. */
public final class PullOffsets {
    private final Object manager;
    private final Map<String, Map<Integer, Long>> own = new ConcurrentHashMap<>();

    /** Whether pulls must be passed to {@link #record}. */
    public final boolean needsRequests;

    public PullOffsets(BrokerController controller) {
        manager = controller.getConsumerOffsetManager();
        needsRequests = !Symbol.PULL_OFFSETS.exists();
    }

    /** Returns the offsets after the last pulled messages of a row, by queue id. */
    @SuppressWarnings("unchecked") // the type of RocketMQ's field
    public Map<Integer, Long> of(String row) {
        Map<String, Map<Integer, Long>> table = (Map<String, Map<Integer, Long>>) Symbol.PULL_OFFSETS.call(manager);
        return (table == null ? own : table).getOrDefault(row, Collections.emptyMap());
    }

    /** Records a pull that the broker has processed. A pull without a response waits at the queue's end, and gets the next message. */
    public void record(String row, int queueId, long offset, @Nullable RemotingCommand response) {
        Long next = response == null ? (Long) (offset + 1) : (Long) Symbol.NEXT_PULL.call(response.readCustomHeader());
        if (next != null) {
            Map<Integer, Long> queues = own.get(row);
            (queues != null ? queues : own.computeIfAbsent(row, first -> new ConcurrentHashMap<>())).put(queueId, next);
        }
    }
}
