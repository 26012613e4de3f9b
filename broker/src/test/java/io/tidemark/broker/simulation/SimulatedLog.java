package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.MessageLog;
import java.util.function.LongSupplier;

/** The plug-in's view of a store's log. A log position counts messages. */
final class SimulatedLog implements MessageLog {
    /** The default of {@code tidemarkFlushIntervalMillis}, rounded down to whole slices. */
    private static final int FLUSH_INTERVAL_MILLIS = 200;

    private final Store store;
    private final Setup setup;
    /** Supplies {@link #NONE} while no replica is connected. */
    private final LongSupplier replicatedEnd;

    private final Runnable beforeFlush;

    private long lastReplicatedEnd;

    SimulatedLog(Store store, Setup setup, LongSupplier replicatedEnd, Runnable beforeFlush) {
        this.beforeFlush = beforeFlush;
        this.store = store;
        this.setup = setup;
        this.replicatedEnd = replicatedEnd;
    }

    @Override
    public long end() {
        return store.readable;
    }

    @Override
    public long writtenEnd() {
        return setup.bug() == Setup.Bug.PUBLISHED_BEFORE_WRITTEN ? store.readable : store.log.size();
    }

    @Override
    public boolean hasReplica() {
        return replicatedEnd.getAsLong() != NONE;
    }

    @Override
    public boolean hasSuccessor() {
        return setup.replication() == Setup.Replication.CONTROLLER && hasReplica();
    }

    @Override
    public int flushIntervalMillis() {
        return FLUSH_INTERVAL_MILLIS;
    }

    @Override
    public long replicatedEnd() {
        lastReplicatedEnd = hasReplica() ? replicatedEnd.getAsLong() : Math.min(lastReplicatedEnd, end());
        return lastReplicatedEnd;
    }

    @Override
    public boolean isFlushed(long position) {
        if (setup.bug() == Setup.Bug.PUBLISHED_BEFORE_FLUSHED) {
            return position <= store.readable;
        }
        beforeFlush.run();
        store.flushed = store.readable;
        return position <= store.flushed;
    }

    @Override
    public boolean isDispatched(long position) {
        return true;
    }

    @Override
    public long digest(long position) {
        if (position > end()) {
            return NONE;
        }
        return setup.bug() == Setup.Bug.LOG_NOT_COMPARED
                ? 1
                : store.log.get((int) position - 1).id();
    }

    @Override
    public long start(String topic, int queueId) {
        return 0;
    }

    @Override
    public boolean contains(String topic, int queueId, long offset, long cut) {
        return clamp(topic, queueId, offset, cut) == offset;
    }

    @Override
    public long clamp(String topic, int queueId, long offset, long cut) {
        return Math.min(offset, store.queue(topic, queueId, cut).size());
    }

    @Override
    public long resumeAt(String topic, int queueId, long offset, long cut) {
        return clamp(topic, queueId, offset, cut);
    }

    @Override
    public boolean restartsQueue(String topic, int queueId, long offset) {
        return setup.restartsQueues() && !contains(topic, queueId, offset, Long.MAX_VALUE);
    }
}
