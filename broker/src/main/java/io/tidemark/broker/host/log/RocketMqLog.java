package io.tidemark.broker.host.log;

import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.MessageLog;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.Nullable;

/** The commit log and queues of a running broker. Thread-safe. */
public final class RocketMqLog implements MessageLog {
    /** RocketMQ's default for how far a slave may lag and still count as a replica. */
    private static final long SLAVE_LAG_BYTES_MAX = 256L << 20;

    /** The pause after a forced flush is a multiple of its duration, so that a slow disk is not kept busy. */
    private static final int FLUSH_PAUSE_FACTOR = 4;

    private static final long FLUSH_PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long FLUSH_PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    /** A stored message has its size, magic code, checksum, queue id and flag before its queue offset. */
    private static final int QUEUE_OFFSET_INDEX = 20;
    /** How many bytes a digest covers. Nearly always they include a message's store time and host, or its unique key. */
    private static final int DIGEST_BYTES = 32 * 1024;

    private final MessageStoreConfig config;
    private final boolean restartsQueues;
    private final Predicate<String> topics;
    /** Null before 5.0. */
    private final @Nullable Object staticTopics;

    /** The store behind any store plug-ins. */
    public final DefaultMessageStore store;

    /** The store as consumers read it. A plug-in, such as the tiered store, may have messages that {@link #store} has deleted. */
    private final MessageStore withPlugins;

    private final MappedFileQueue files;

    /** The replication to slaves; null with DLedger. */
    private final @Nullable Object replication;

    private final boolean hasEpochs;
    private final boolean usesDledger;

    /** Null without DLedger. */
    private final @Nullable Object elector;

    private final int flushIntervalMillis;
    private final @Nullable Object replicationSignal;
    private final AtomicInteger slaves;
    private final AtomicLong slavePosition;
    private volatile long nextFlushNanos = System.nanoTime();
    private volatile LongSupplier salt = () -> 0;

    public RocketMqLog(BrokerController controller, RocketMqVersion version, int flushIntervalMillis) {
        this.flushIntervalMillis = flushIntervalMillis;
        restartsQueues = version.restartsQueues();
        topics = topic -> controller.getTopicConfigManager().selectTopicConfig(topic) != null;
        staticTopics = Symbol.STATIC_TOPICS.call(controller);
        config = controller.getMessageStoreConfig();
        withPlugins = controller.getMessageStore();
        store = storeOf(controller);
        usesDledger = usesDledger(controller);
        files = (MappedFileQueue) Symbol.LOG_FILES.get(store.getCommitLog());
        replication = Symbol.HA_SERVICE.call(store);
        hasEpochs = Symbol.EPOCHS.isOf(replication);
        replicationSignal = Symbol.HA_SIGNAL.call(replication);
        slaves = replication == null ? new AtomicInteger() : (AtomicInteger) Symbol.SLAVE_COUNT.get(replication);
        slavePosition = replication == null ? new AtomicLong() : (AtomicLong) Symbol.SLAVE_POSITION.get(replication);
        elector = usesDledger ? Symbol.ELECTOR.get(dledgerServer()) : null;
    }

    /**
     * Checks the class of the log, because RocketMQ has deprecated the switch that chooses it. A subclass that is not DLedger's
     * lacks DLedger's symbols, which turns the plug-in off.
     */
    public static boolean usesDledger(BrokerController controller) {
        return storeOf(controller).getCommitLog().getClass() != CommitLog.class;
    }

    public static DefaultMessageStore storeOf(BrokerController controller) {
        Object outermost = controller.getMessageStore();
        while (!(outermost instanceof DefaultMessageStore)) {
            outermost = Symbol.INNER_STORE.get(outermost);
        }
        return (DefaultMessageStore) outermost;
    }

    /**
     * Makes the digests match those of no other process while the queues are damaged. Progress from another member can stand for a
     * retry or a copy that these queues lack, and this member's progress passes messages that it has never delivered.
     */
    public void withholdProofWhile(BooleanSupplier isDamaged) {
        int random = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        salt = () -> isDamaged.getAsBoolean() ? random : 0;
    }

    /** Returns DLedger's record of this member's role and term, or null without DLedger. */
    @Nullable
    public Object dledgerState() {
        return usesDledger ? Symbol.DLEDGER_STATE.get(dledgerServer()) : null;
    }

    public WriteBarrier writeBarrier() {
        return usesDledger ? WriteBarrier.ofDledger(dledgerServer()) : WriteBarrier.NONE;
    }

    private Object dledgerServer() {
        return Symbol.DLEDGER_SERVER.get(store.getCommitLog());
    }

    @Override
    public long end() {
        return Math.max(0, store.getMaxPhyOffset());
    }

    /** With {@code transientStorePoolEnable}, a message becomes readable only up to seconds after it was accepted. */
    @Override
    public long writtenEnd() {
        return isWrittenByOthers() ? end() : Math.max(end(), files.getMaxWrotePosition());
    }

    /** DLedger's log ends at what a majority has, and an acting master writes no messages of its own. */
    private boolean isWrittenByOthers() {
        return usesDledger || config.getBrokerRole() == BrokerRole.SLAVE;
    }

    @Override
    public long leaderlessMillis() {
        Long heardMillis = (Long) Symbol.LEADER_HEARD.call(elector);
        return heardMillis == null || heardMillis < 0 ? 0 : Math.max(0, System.currentTimeMillis() - heardMillis);
    }

    @Override
    public boolean isCommittedByMajority() {
        return usesDledger;
    }

    @Override
    public boolean hasReplica() {
        return isWrittenByOthers() || (slaves.get() > 0 && end() - slavePosition.get() < SLAVE_LAG_BYTES_MAX);
    }

    @Override
    public boolean hasSuccessor() {
        // The electable members include the master.
        return hasEpochs
                && !isWrittenByOthers()
                && hasReplica()
                && (Integer) Objects.requireNonNull(Symbol.ELECTABLE_MEMBERS.call(replication, end())) > 1;
    }

    @Override
    public long replicatedEnd() {
        // A controller's deposed master is a slave before its term ends, and its successor can lack its last messages.
        if (isWrittenByOthers() && !hasEpochs) {
            return end();
        }
        // In controller mode with allAckInSyncStateSet, the confirmed position is what every electable slave has.
        return Math.min(slavePosition.get(), hasEpochs ? Math.max(0, store.getConfirmOffset()) : end());
    }

    /** An asynchronous master sends only every 100 ms. A slave would then have a whole round more than Tidemark's offsets cover. */
    @Override
    public void replicate() {
        Symbol.WAKE_REPLICATION.call(replicationSignal);
    }

    @Override
    public boolean isFlushed(long position) {
        if (usesDledger) {
            // A member that loses its tail gets it back from the majority before it can lead.
            return true;
        }
        if (files.getFlushedWhere() < position && config.getFlushDiskType() == FlushDiskType.ASYNC_FLUSH) {
            flushIfDue();
        }
        return files.getFlushedWhere() >= position;
    }

    @Override
    public int flushIntervalMillis() {
        boolean forcesFlushes = !usesDledger && config.getFlushDiskType() == FlushDiskType.ASYNC_FLUSH;
        return forcesFlushes ? flushIntervalMillis : 0;
    }

    /**
     * Flushes the log, which the broker would do only after 0.5 to 10 s. {@code MessageStore.flush} is not used, because
     * it also commits the transient store pool, which only the broker's own thread may do.
     */
    private void flushIfDue() {
        long start = System.nanoTime();
        if (start - nextFlushNanos >= 0) {
            files.flush(0);
            long end = System.nanoTime();
            long pause = FLUSH_PAUSE_FACTOR * (end - start);
            nextFlushNanos = end + Math.max(FLUSH_PAUSE_NANOS_MIN, Math.min(pause, FLUSH_PAUSE_NANOS_MAX));
        }
    }

    @Override
    public boolean isDispatched(long position) {
        long end = end();
        return end - store.dispatchBehindBytes() >= Math.min(position, end);
    }

    /** Covers only the last file, which is all that a slave that joined late has. */
    @Override
    public long digest(long position) {
        long start =
                Math.max(position - DIGEST_BYTES, position - 1 - (position - 1) % config.getMappedFileSizeCommitLog());
        if (position > end() || start < store.getMinPhyOffset()) {
            return NONE;
        }
        return read(store.selectOneMessageByOffset(start, (int) (position - start)), NONE, bytes -> {
            CRC32 crc = new CRC32();
            crc.update(bytes);
            return crc.getValue() ^ salt.getAsLong();
        });
    }

    @Override
    public boolean hasTopic(String topic) {
        return topics.test(topic);
    }

    @Override
    public long start(String topic, int queueId) {
        return Math.max(0, withPlugins.getMinOffsetInQueue(topic, queueId));
    }

    @Override
    public boolean contains(String topic, int queueId, long offset, long logEnd) {
        return clamp(topic, queueId, offset, logEnd) == offset;
    }

    @Override
    public boolean restartsQueue(String topic, int queueId, long offset) {
        return restartsQueues && offset > queueEnd(topic, queueId) && store.getMinOffsetInQueue(topic, queueId) <= 0;
    }

    @Override
    public long clamp(String topic, int queueId, long offset, long logEnd) {
        long withinQueue = lower(topic, queueId, offset, null);
        // The log's end is read second. Otherwise a message that arrives in between would count as one from before the
        // cut.
        return logEnd >= end() ? withinQueue : lower(topic, queueId, withinQueue, position -> position < logEnd);
    }

    /**
     * A DLedger member can lose queue entries when it restarts after a crash. Later messages then have a lower index than on
     * the other members, while consumers commit the offset that is stored in the message.
     */
    @Override
    public long resumeAt(String topic, int queueId, long offset, long logEnd) {
        if (isStatic(topic)) {
            // A consumer would read a lowered offset as a logical one. The table and the store have physical offsets.
            return offset;
        }
        return usesDledger
                ? lower(topic, queueId, offset, position -> position < logEnd && storedOffset(store, position) < offset)
                : clamp(topic, queueId, offset, logEnd);
    }

    /** Whether the topic's consumers use logical offsets, which differ from those in the table. */
    public boolean isStatic(String topic) {
        return Symbol.STATIC_TOPIC.call(staticTopics, topic) != null;
    }

    /**
     * Lowers an offset to the end of its queue, and then to the first message that the group has not passed.
     *
     * @param passed tests a message by its log position, which RocketMQ reports as 0 once it has expired; null for all
     */
    private long lower(String topic, int queueId, long offset, @Nullable LongPredicate passed) {
        long queueEnd = queueEnd(topic, queueId);
        if (queueEnd == 0 && config.getBrokerRole() == BrokerRole.SLAVE) {
            // A slave that joined late lacks the queues that have been idle since, although its master has them.
            return offset;
        }
        long high = Math.min(offset, queueEnd);
        if (high <= 0 || passed == null || passed.test(store.getCommitLogOffsetInQueue(topic, queueId, high - 1))) {
            return high;
        }
        long low = Math.min(high, Math.max(0, store.getMinOffsetInQueue(topic, queueId)));
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (passed.test(store.getCommitLogOffsetInQueue(topic, queueId, middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the queue offset in the message at a log position, or -1 if the message has expired. */
    public static long storedOffset(DefaultMessageStore store, long position) {
        SelectMappedBufferResult header =
                position == 0 ? null : store.selectOneMessageByOffset(position, QUEUE_OFFSET_INDEX + Long.BYTES);
        return read(header, -1L, bytes -> bytes.getLong(QUEUE_OFFSET_INDEX));
    }

    public long queueEnd(String topic, int queueId) {
        try {
            return Math.max(0, store.getMaxOffsetInQueue(topic, queueId));
        } catch (Exception e) { // the checked exception's class exists only in newer versions
            throw new IllegalStateException("cannot read the end of topic=" + topic + " queueId=" + queueId, e);
        }
    }

    /** Reads mapped bytes and releases them. Returns {@code absent} if the store had none. */
    public static <T> T read(@Nullable SelectMappedBufferResult bytes, T absent, Function<ByteBuffer, T> reader) {
        if (bytes == null) {
            return absent;
        }
        try {
            return reader.apply(bytes.getByteBuffer());
        } finally {
            bytes.release();
        }
    }
}
