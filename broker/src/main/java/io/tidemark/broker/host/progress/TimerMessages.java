package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.OwnService;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/**
 * The broker's delivery of timer messages, which POP's checkpoints are too. The cursor is a time and a log position: the log has a copy
 * of each timer message that is due before that time and is stored before that position. Must not be loaded in RocketMQ 4.9.
 *
 * <p>The broker's two numbers are never advanced, because that would lose each message that the wheel lacks. The
 * broker resumes as a stock broker does, and {@link TimerDeliveries} leaves out each single copy that the log already has.
 */
public final class TimerMessages implements OwnService {

    private final TimerMessageStore timers;
    private final TimerCheckpoint saved;
    private final MessageStore store;

    private final TimerDeliveries deliveries;
    private volatile boolean holds;

    private TimerMessages(TimerMessageStore timers, MessageStore store, Mode mode, Hooks hooks) {
        this.timers = timers;
        this.saved = (TimerCheckpoint) Symbol.TIMER_CHECKPOINT.get(timers);
        this.store = store;

        int capacity = ((BlockingQueue<?>) Symbol.DUE_TIMERS.get(timers)).remainingCapacity();
        this.deliveries = new TimerDeliveries(capacity, mode, this::delivers, this::uncount, hooks.guard);
    }

    /** Replaces the queue of a {@code TimerMessageStore} that has not started, and adds a {@link TimerRewind}. */
    public static OwnService install(Object timers, RocketMqLog log, Mode mode, Hooks hooks) {
        TimerMessages service = new TimerMessages((TimerMessageStore) timers, log.store, mode, hooks);
        hooks.replace(Symbol.DUE_TIMERS, timers, service.deliveries);
        // DLedger never truncates what a running broker has indexed.
        if (mode != Mode.OBSERVE && log.dledgerState() == null) {
            TimerRewind rewind = new TimerRewind(
                    () -> log.queueEnd(TimerMessageStore.TIMER_TOPIC, 0),
                    service.timers::getQueueOffset,
                    offset -> Symbol.TIMER_READ_OFFSET.set(timers, offset));
            hooks.dispatchFirst(
                    log.store, message -> hooks.guard.run("the rewind of timers", () -> rewind.dispatch(message)));
        }
        return service;
    }

    private boolean delivers() {
        return Symbol.DELIVERS_TIMERS.isTrue(timers)
                && Objects.equals(Symbol.TIMER_STATE.get(timers), TimerMessageStore.RUNNING);
    }

    /** Takes a message out of the broker's count of waiting ones, which has only those that entered the wheel. */
    private void uncount(TimerRequest request) {
        if (request.getEnqueueTime() != Long.MAX_VALUE) {
            timers.addMetric(request.getMsg(), -1);
        }
    }

    @Override
    public String name() {
        return "timer";
    }

    @Override
    public Cursor cursor() {
        long millis = timers.getCommitReadTimeMs();
        long offset = timers.getCommitQueueOffset();
        // A stopping broker drops its requests, and then counts them as done. So this check follows the reads.
        if (delivers() && !deliveries.isHeld()) {
            return deliveries.trim(cursor(millis, offset));
        }
        return savedCursor();
    }

    /** Returns where the broker starts to deliver. */
    private Cursor savedCursor() {
        long offset = Math.min(timers.getCommitQueueOffset(), saved.getMasterTimerQueueOffset());
        return cursor(saved.getLastReadTimeMs(), offset);
    }

    /** @param offset that of the next message in the timer topic */
    private Cursor cursor(long millis, long offset) {
        // The position is 0 if the queue lacks the message.
        return offset <= 0 || usesRocksDb()
                ? Cursor.START
                : new Cursor(millis, store.getCommitLogOffsetInQueue(TimerMessageStore.TIMER_TOPIC, 0, offset - 1) + 1);
    }

    private boolean usesRocksDb() {
        return Symbol.ROCKSDB_TIMERS.isTrue(store.getMessageStoreConfig());
    }

    @Override
    public Cursor resumeAt(Cursor stored, long checkpoint) {
        return stored.second > checkpoint || usesRocksDb() ? Cursor.START : stored;
    }

    @Override
    public void advance(Cursor cursor) {
        if (delivers()) {
            deliveries.skip(cursor);
        }
    }

    @Override
    public void holdStarts() {
        holds = true;
    }

    @Override
    public boolean isWaiting() {
        boolean delivers = delivers();
        if (holds && !delivers) {
            deliveries.hold();
        }
        return delivers && deliveries.isHeld();
    }

    @Override
    public void release() {
        deliveries.release();
        deliveries.pass(savedCursor());
    }
}
