package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.WriteBarrier;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.OwnService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;

/**
 * One queue of the revive topic, which has POP's checkpoints and acknowledgements. The broker writes a retry for each message that was
 * not acknowledged in time, and an old cursor writes those again. The cursor is the offset of the next record; the broker's table has
 * that of the last one. Must not be loaded in RocketMQ 4.9.
 */
public final class PopRetries implements OwnService {
    private final String name;
    private final HeldReviveService service;
    private final SystemOffset offset;
    private final BooleanSupplier hasLocalRecords;

    private final SettledOffset settled;

    private PopRetries(HeldReviveService service, String topic, int queueId, Broker broker, WriteBarrier barrier) {
        this.name = "pop" + Integer.toString(queueId, Character.MAX_RADIX);
        this.service = service;
        this.settled = new SettledOffset(barrier);
        this.offset = new SystemOffset(broker.offsets(), broker.log(), topic, "CID_RMQ_SYS_REVIVE_GROUP", queueId);
        this.hasLocalRecords = broker::hasLocalPopRecords;
    }

    /** Replaces the revive threads of a broker that has not started them. */
    public static List<OwnService> install(
            BrokerController controller, Broker broker, WriteBarrier barrier, Hooks hooks) {
        Object processor = Symbol.ACKS.get(controller);
        String topic = (String) Symbol.REVIVE_TOPIC.get(processor);
        Object[] threads = (Object[]) Symbol.REVIVE_THREADS.get(processor);
        Object[] stock = threads.clone();
        hooks.onRemoval(() -> System.arraycopy(stock, 0, threads, 0, stock.length));
        List<OwnService> queues = new ArrayList<>();
        for (int queueId = 0; queueId < threads.length; queueId++) {
            HeldReviveService service = new HeldReviveService(controller, topic, queueId);
            service.setShouldRunPopRevive((Boolean) Symbol.REVIVES.get(threads[queueId]));
            threads[queueId] = service;
            queues.add(new PopRetries(service, topic, queueId, broker, barrier));
        }
        return queues;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public synchronized Cursor cursor() {
        long committed = offset.get();
        Map<?, ?> retries = (Map<?, ?>) Symbol.RETRIES_IN_FLIGHT.call(service);
        boolean isIdle = retries == null || retries.isEmpty();
        if (isIdle && !service.isReleased()) {
            settled.set(committed);
        }
        return cursor(settled.update(committed, isIdle, System.nanoTime()) + 1);
    }

    @Override
    public Cursor resumeAt(Cursor stored, long checkpoint) {
        return cursor(offset.resumeAt(stored.first, checkpoint));
    }

    private Cursor cursor(long next) {
        return next <= 0 || hasLocalRecords.getAsBoolean() ? Cursor.START : new Cursor(next, 0);
    }

    @Override
    public void advance(Cursor cursor) {
        offset.raiseTo(cursor.first - 1);
    }

    @Override
    public void holdStarts() {
        service.holdStarts();
    }

    @Override
    public boolean isWaiting() {
        return service.isWaiting();
    }

    @Override
    public synchronized void release() {
        settled.set(offset.get());
        service.release();
    }
}
