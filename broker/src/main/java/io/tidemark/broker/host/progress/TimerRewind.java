package io.tidemark.broker.host.progress;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Moves the timer wheel's read offset back to the end of a truncated queue. RocketMQ leaves it beyond that end, and so never schedules the
 * messages that reuse those offsets. Must run before the dispatcher that fills the queue, while the wheel has nothing to read.
 */
final class TimerRewind implements CommitLogDispatcher {
    private final LongSupplier queueEnd;
    private final LongSupplier readOffset;
    private final LongConsumer rewind;

    TimerRewind(LongSupplier queueEnd, LongSupplier readOffset, LongConsumer rewind) {
        this.queueEnd = queueEnd;
        this.readOffset = readOffset;
        this.rewind = rewind;
    }

    @Override
    public void dispatch(DispatchRequest message) {
        if (!TimerMessageStore.TIMER_TOPIC.equals(message.getTopic())) {
            return;
        }
        long next = readOffset.getAsLong();
        if (message.getConsumeQueueOffset() < next) {
            // After a start, RocketMQ also dispatches messages that the queue already has.
            long end = queueEnd.getAsLong();
            if (end < next) {
                rewind.accept(end);
            }
        }
    }
}
