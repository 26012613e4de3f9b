package io.tidemark.broker.host.progress;

import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.report.HookGuard;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.Nullable;

/**
 * The queue through which RocketMQ passes each due timer message to the threads that store its copy. It can keep the messages waiting,
 * and completes those that a {@link TimerMessages} cursor covers without a copy. RocketMQ's own progress waits for each request, as it
 * does for a slow write. Thread-safe.
 */
@SuppressWarnings("serial") // it is never serialized
final class TimerDeliveries extends LinkedBlockingDeque<TimerRequest> {
    private static final String HOOK = "due timers";

    private final Mode mode;
    private final HookGuard hooks;
    private final BooleanSupplier delivers;
    private final Consumer<TimerRequest> onSkipped;

    /** A cursor that is just past every request so far. */
    private final AtomicLong passedMillis = new AtomicLong();

    private final AtomicLong passedPosition = new AtomicLong();
    private volatile Cursor delivered = Cursor.START;
    private volatile boolean held;

    /** @param delivers whether RocketMQ stores copies at the moment. If not, its threads must be able to reject the requests */
    TimerDeliveries(
            int capacity, Mode mode, BooleanSupplier delivers, Consumer<TimerRequest> onSkipped, HookGuard hooks) {
        super(capacity);
        this.mode = mode;
        this.hooks = hooks;
        this.delivers = delivers;
        this.onSkipped = onSkipped;
    }

    @Override
    public @Nullable TimerRequest poll(long timeout, TimeUnit unit) throws InterruptedException {
        if (held) {
            // Waiting inside the queue would let the first requests after a promotion through.
            TimerRequest rejected = hooks.holds(HOOK, delivers) ? null : poll();
            if (rejected == null) {
                unit.sleep(timeout);
            }
            return rejected;
        }
        TimerRequest request = super.poll(timeout, unit);
        if (request == null || !hooks.holds(HOOK, () -> skips(request))) {
            return request;
        }
        request.idempotentRelease(true);
        return null;
    }

    private boolean skips(TimerRequest request) {
        if (mode != Mode.OBSERVE && isStale(request)) {
            return true;
        }
        Cursor past = new Cursor(request.getDelayTime() + 1, request.getOffsetPy() + 1);
        pass(past);
        // A message that is due beyond the wheel is stored again, at a time that each broker chooses for itself.
        if ((request.getMagic() & TimerMessageStore.MAGIC_ROLL) != 0 || !delivered.covers(past)) {
            return false;
        }
        onSkipped.accept(request);
        return true;
    }

    /**
     * Whether the request's position has no timer message any more. A deposed master truncates its log but not its wheel. RocketMQ would
     * retry such a request forever, and deliver no later one.
     */
    private static boolean isStale(TimerRequest request) {
        MessageExt message = request.getMsg();
        return message != null && !TimerMessageStore.TIMER_TOPIC.equals(message.getTopic());
    }

    /** Returns a cursor without the part that covers no request, so that it does not change while no message is due. */
    Cursor trim(Cursor cursor) {
        return new Cursor(Math.min(cursor.first, passedMillis.get()), Math.min(cursor.second, passedPosition.get()));
    }

    /** Exempts a cursor from {@link #trim}. */
    void pass(Cursor cursor) {
        passedMillis.accumulateAndGet(cursor.first, Math::max);
        passedPosition.accumulateAndGet(cursor.second, Math::max);
    }

    /** Skips the messages that a cursor covers, from now until the next {@link #hold}. */
    void skip(Cursor cursor) {
        if (!delivered.covers(cursor)) {
            delivered = cursor;
            pass(cursor);
        }
    }

    /** Keeps the messages waiting, and forgets all cursors, because a slave's log can be truncated. */
    void hold() {
        held = true;
        delivered = Cursor.START;
        passedMillis.set(0);
        passedPosition.set(0);
    }

    boolean isHeld() {
        return held;
    }

    void release() {
        held = false;
    }
}
