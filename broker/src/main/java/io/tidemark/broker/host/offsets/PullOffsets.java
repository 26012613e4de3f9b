package io.tidemark.broker.host.offsets;

import io.tidemark.broker.host.release.ReflectiveAccess;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** How far each group has pulled. RocketMQ 5 keeps this table itself; for 4.9, it is filled from the requests. Thread-safe. */
public final class PullOffsets {
    private final Supplier<@Nullable Object> stock;
    private final Map<String, Map<Integer, Long>> own = new ConcurrentHashMap<>();

    /** Whether pulls must be passed to {@link #record}. */
    public final boolean needsRequests;

    private volatile @Nullable Method nextOffset;

    public PullOffsets(BrokerController controller) {
        stock = ReflectiveAccess.optionalField(controller.getConsumerOffsetManager(), "pullOffsetTable");
        needsRequests = stock.get() == null;
    }

    /** Returns the offsets after the last pulled messages of a row, by queue id. */
    @SuppressWarnings("unchecked") // the type of RocketMQ's field
    public Map<Integer, Long> of(String row) {
        Map<String, Map<Integer, Long>> table = (Map<String, Map<Integer, Long>>) stock.get();
        return (table == null ? own : table).getOrDefault(row, Collections.emptyMap());
    }

    /** Records a pull that the broker has processed. A pull without a response waits at the queue's end, and gets the next message. */
    public void record(String row, int queueId, long offset, @Nullable RemotingCommand response)
            throws ReflectiveOperationException {
        Object header = response == null ? null : response.readCustomHeader();
        Long next = response == null ? (Long) (offset + 1) : header == null ? null : nextOffset(header);
        // A broker can have millions of light message queues.
        if (next != null && !row.startsWith("%LMQ%")) {
            Map<Integer, Long> queues = own.get(row);
            (queues != null ? queues : own.computeIfAbsent(row, first -> new ConcurrentHashMap<>())).put(queueId, next);
        }
    }

    private @Nullable Long nextOffset(Object header) throws ReflectiveOperationException {
        Method getter = nextOffset;
        if (getter == null) {
            getter = header.getClass().getMethod("getNextBeginOffset");
            nextOffset = getter;
        }
        return (Long) getter.invoke(header);
    }
}
