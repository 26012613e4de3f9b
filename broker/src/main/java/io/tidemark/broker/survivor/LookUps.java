package io.tidemark.broker.survivor;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The offsets of queues that a client has looked up, which explain its next pull. Thread-safe. */
public final class LookUps {
    private final Map<List<Object>, OfQueue> queues = new HashMap<>();

    private static final class OfQueue {
        boolean followsStart;
        long latest = -1;

        /** The highest offset that a seek may have chosen. */
        long seekMax = -1;

        /** Whether a seek has validated its offset, and no pull has followed. */
        boolean isSeeking;
    }

    /** Reports a request for a queue's first offset. A seek sends it, and then one for the end, to validate its offset. */
    public synchronized void askedForStart(String topic, int queueId) {
        of(topic, queueId).followsStart = true;
    }

    /** Reports the response to a request for a queue's end, or for the offset at a time. */
    public synchronized void found(String topic, int queueId, long offset) {
        OfQueue queue = of(topic, queueId);
        queue.latest = offset;
        queue.seekMax = queue.followsStart ? offset : queue.seekMax;
        queue.isSeeking |= queue.followsStart;
        queue.followsStart = false;
    }

    /** Whether a pull from this offset may be a seek. */
    public synchronized boolean explain(GroupQueue position, long offset) {
        OfQueue queue = queues.get(Arrays.<Object>asList(position.topic, position.queueId));
        return queue != null && (offset == queue.latest || offset <= queue.seekMax);
    }

    /** Reports a pull, and returns whether it is the first after a seek. */
    public synchronized boolean endSeek(GroupQueue position) {
        OfQueue queue = queues.get(Arrays.<Object>asList(position.topic, position.queueId));
        boolean wasSeeking = queue != null && queue.isSeeking;
        if (queue != null) {
            queue.isSeeking = false;
        }
        return wasSeeking;
    }

    private OfQueue of(String topic, int queueId) {
        return queues.computeIfAbsent(Arrays.asList(topic, queueId), key -> new OfQueue());
    }
}
