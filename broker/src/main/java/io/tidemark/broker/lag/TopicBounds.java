package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueReport;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The bounds of one topic's queues. Each is read once per pass, however many groups consume it. */
final class TopicBounds {
    private final Queues queues;
    private final String topic;
    private int readable;
    private int writable;
    private boolean hasMoved;
    private final Map<Integer, Queue> read = new HashMap<>();

    /** A queue that holds the messages from {@link #start} to before {@link #end}. */
    static final class Queue {
        final long start;
        final long end;

        Queue(long start, long end) {
            this.start = start;
            this.end = end;
        }
    }

    TopicBounds(Queues queues, String topic) {
        this.queues = queues;
        this.topic = topic;
        refresh();
    }

    /** Reads the bounds again for the next pass. */
    void refresh() {
        int readableBefore = readable;
        int writableBefore = writable;
        readable = Math.max(0, Math.min(queues.readable(topic), QueueReport.QUEUE_IDS));
        writable = Math.min(queues.writable(topic), QueueReport.QUEUE_IDS);
        Map<Integer, Queue> before = new HashMap<>(read);
        read.clear();
        hasMoved = readable != readableBefore || writable != writableBefore;
        if (!hasMoved) {
            before.forEach((id, old) -> hasMoved |= queue(id).end != old.end || queue(id).start != old.start);
        }
    }

    boolean hasMoved() {
        return hasMoved;
    }

    /** Returns the number of queues that consumers read. */
    int readable() {
        return readable;
    }

    /** Returns the number of queues that producers write. */
    int writable() {
        return writable;
    }

    Queue queue(int queueId) {
        Queue queue = read.get(queueId);
        if (queue == null) {
            long end = queues.end(topic, queueId);
            queue = new Queue(end == 0 ? 0 : Math.min(end, queues.start(topic, queueId)), end);
            read.put(queueId, queue);
        }
        return queue;
    }

    void addTo(QueueReport report) {
        if (report.topic(topic, read.size(), readable)) {
            new TreeMap<>(read).forEach((queueId, queue) -> report.queue(queueId, queue.start, queue.end));
        }
    }
}
