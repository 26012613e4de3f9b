package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.QueueOffset.NONE;

import io.tidemark.client.BusyException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.rocketmq.ResumePoint.Origin;
import io.tidemark.rocketmq.RewriteCheck.Finding;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choice of where a consumer resumes a queue. The {@linkplain NewerOffset newer} of Tidemark's and the broker's offset
 * wins if it lies within the queue and the queue was not rewritten. Otherwise the consumer resumes no later than it would
 * with RocketMQ's own store. Thread-safe; blocks on Tidemark and on the broker.
 */
final class ResumePolicy {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    /** After a read that failed more slowly than this, the brokers' offsets stand in for this long without a read. */
    private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String group;
    private final ClusterOffsets cluster;
    private final Supplier<Optional<OffsetsAtBrokers>> brokers;

    /** For each queue without an offset whose consumer starts at the end: the end when Tidemark first could not be read. */
    private final Map<MessageQueue, Long> firstEnds = new ConcurrentHashMap<>();

    /**
     * Where the consumer resumed after a reset that it has not committed yet. Its next commit ends the hold, so the broker's
     * offset from before the reset must not stand in.
     */
    private final Map<MessageQueue, Long> uncommittedResets = new ConcurrentHashMap<>();

    /**
     * Why the latest read failed, or null. RocketMQ reads queues one by one, so waiting for Tidemark again before the next
     * queue's end is recorded would skip the messages produced meanwhile.
     */
    private volatile @Nullable TidemarkException outage;

    /** Until this {@link System#nanoTime} value, a queue that has an offset on the broker does not wait for Tidemark. */
    private volatile long outageUntilNanos;

    /** The time spent in failed reads since the last successful one. RocketMQ's own store would be that much further. */
    private final AtomicLong waitedMillis = new AtomicLong();

    ResumePolicy(String group, ClusterOffsets cluster, Supplier<Optional<OffsetsAtBrokers>> brokers) {
        this.group = group;
        this.cluster = cluster;
        this.brokers = brokers;
    }

    /** Records that Tidemark has acknowledged a commit of the queue. */
    void committed(MessageQueue mq) {
        uncommittedResets.remove(mq);
    }

    /**
     * Chooses the offset. The next commit ends a reset's hold only if Tidemark's offset was read and checked.
     *
     * @throws TidemarkException if Tidemark's offset cannot be read and the broker's cannot stand in for it
     * @throws MQClientException if the broker cannot be reached
     */
    ResumePoint choose(MessageQueue mq, PositionKey key) throws TidemarkException, MQClientException {
        OffsetsAtBrokers broker;
        try {
            broker = brokers.get().orElse(null);
        } catch (BrokerLookup.UnknownConsumerException e) {
            // NONE would start the consumer at the end, although the broker may have an offset.
            return Optional.of(withoutBroker(key))
                    .filter(point -> point.offset() != NONE)
                    .orElseThrow(() -> e);
        }
        if (broker == null) {
            return withoutBroker(key);
        }
        long copy = broker.offset(mq);
        if (copy == firstEnds.getOrDefault(mq, NONE)) {
            copy = NONE; // this consumer wrote it below, and can still wait for Tidemark's offset
        }
        if (copy != NONE) {
            firstEnds.remove(mq);
        } else if (!firstEnds.containsKey(mq) && broker.startsAtEnd(mq)) {
            return chooseRecordingEnd(broker, mq, key);
        }
        return choose(broker, mq, key, copy);
    }

    private ResumePoint withoutBroker(PositionKey key) throws TidemarkException {
        boolean reset = cluster.read(key).mayBeReset();
        return new ResumePoint(cluster.takeOver(key).orElse(NONE), reset ? Origin.ADOPTED : Origin.STORED);
    }

    /** Records where RocketMQ's own store would start now, in case Tidemark cannot be read. */
    private ResumePoint chooseRecordingEnd(OffsetsAtBrokers broker, MessageQueue mq, PositionKey key)
            throws TidemarkException, MQClientException {
        long end = endOrNone(broker, mq);
        if (end == NONE) {
            return choose(broker, mq, key, NONE);
        }
        TidemarkException failure = outage;
        if (failure == null) {
            try {
                return choose(broker, mq, key, NONE);
            } catch (TidemarkException e) {
                failure = e;
            }
        } else {
            end = endBeforeWait(broker, mq, end);
        }
        firstEnds.putIfAbsent(mq, end);
        try {
            // The queue's next owner, or this consumer after a restart, must not start at a later end.
            // The baseline keeps this end from counting as progress beyond an offset that Tidemark may have.
            broker.commitBaseline(mq, end);
            broker.commit(mq, end);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure.addSuppressed(e);
        }
        throw failure;
    }

    /** Returns where a queue ended before the consumer waited for Tidemark. */
    private long endBeforeWait(OffsetsAtBrokers broker, MessageQueue mq, long end) {
        long sinceMillis = System.currentTimeMillis() - waitedMillis.get();
        try {
            // RocketMQ 4 would find the last message of an idle queue.
            boolean hasGrown =
                    end > broker.start(mq) && broker.storeMillis(mq, end - 1).orElse(sinceMillis) >= sinceMillis;
            return hasGrown ? Math.min(end, broker.offsetAt(mq, sinceMillis)) : end;
        } catch (MQClientException e) {
            warnUnchecked(mq, "the messages' store times", e);
            return end;
        }
    }

    private ResumePoint choose(OffsetsAtBrokers broker, MessageQueue mq, PositionKey key, long copy)
            throws TidemarkException, MQClientException {
        TidemarkException recent = outage;
        if (copy != NONE && recent != null && outageUntilNanos - System.nanoTime() > 0) {
            return substitute(broker, mq, copy, recent);
        }
        StoredOffset found;
        long startNanos = System.nanoTime();
        try {
            found = cluster.read(key);
            outage = null;
            waitedMillis.set(0);
        } catch (UnavailableException | OutcomeUnknownException | BusyException e) {
            long waitedNanos = System.nanoTime() - startNanos;
            waitedMillis.addAndGet(TimeUnit.NANOSECONDS.toMillis(waitedNanos));
            outageUntilNanos = System.nanoTime() + (waitedNanos > OUTAGE_NANOS ? OUTAGE_NANOS : 0);
            outage = e;
            if (copy == NONE) {
                throw e;
            }
            return substitute(broker, mq, copy, e);
        }
        long seen = found.offset();
        // The end is read after the offset. In the other order, a former owner's commit could appear to be beyond the
        // end.
        long end = seen == NONE ? NONE : endOrNone(broker, mq);
        ResumePoint correction = null;
        if (end != NONE && found.lastMove().isPresent()) {
            try {
                correction = correction(
                        broker, mq, new Position(key, seen), found.lastMove().get(), copy, end);
            } catch (MQClientException e) {
                warnUnchecked(mq, "the messages' store times", e);
                if (seen <= end) {
                    end = NONE;
                }
            }
        }
        if (end == NONE && copy != NONE && copy < seen) {
            return new ResumePoint(copy, Origin.SUBSTITUTE);
        }
        Optional<Long> newer = correction == null && end != NONE && seen <= end && copy != NONE && copy != seen
                ? new NewerOffset(cluster, broker, mq, key, found).ofBroker(end)
                : Optional.empty();
        long stored = cluster.takeOver(key).orElse(NONE);
        uncommittedResets.remove(mq);
        if (stored == NONE) {
            return withoutStoredOffset(broker, mq, copy);
        }
        firstEnds.remove(mq);
        if (stored != seen) {
            return checked(broker, mq, stored, copy, stored > seen && stored > end ? broker.end(mq) : end);
        }
        ResumePoint point;
        if (correction != null) {
            point = correction;
        } else if (newer.isPresent()) {
            logDisagreement(mq, newer.get(), stored, newer.get());
            point = new ResumePoint(newer.get(), Origin.ADOPTED);
        } else {
            point = checked(broker, mq, stored, copy, end);
        }
        if (!found.mayBeReset()) {
            return point;
        }
        uncommittedResets.put(mq, point.offset());
        // The hold ends only with a commit, so the offset is committed even if the queue stays idle.
        return point.needsCommit() ? point : new ResumePoint(point.offset(), Origin.ADOPTED);
    }

    private ResumePoint substitute(OffsetsAtBrokers broker, MessageQueue mq, long copy, TidemarkException cause)
            throws MQClientException {
        long offset = withinQueue(broker, mq, uncommittedResets.getOrDefault(mq, copy));
        LOG.warn(
                "group={} {}: cannot read Tidemark's offset, resuming at offset={}; the broker has offset={}: {}",
                group,
                mq,
                offset,
                copy,
                cause.toString());
        return new ResumePoint(offset, Origin.SUBSTITUTE);
    }

    /** Returns where to resume instead of at Tidemark's offset, or null if the queue shows no sign of a rewrite. */
    private @Nullable ResumePoint correction(
            OffsetsAtBrokers broker, MessageQueue mq, Position position, Instant lastMove, long copy, long end)
            throws TidemarkException, MQClientException {
        long stored = position.offset();
        RewriteCheck check = new RewriteCheck(broker, mq, lastMove);
        Finding finding = stored > end ? Finding.REWRITTEN : check.check(stored, copy);
        if (finding == Finding.INTACT
                || (finding == Finding.MAYBE_RECREATED && wasSetAfterFirstMessage(broker, mq, position, lastMove))) {
            return null;
        }
        if (finding == Finding.REDIRECTED) {
            long reset = copyOrStart(broker, mq, copy, end);
            LOG.warn(
                    "group={} {}: the broker redirected a pull, as it does after a reset; resuming at its offset={}"
                            + " instead of Tidemark's offset={}",
                    group,
                    mq,
                    reset,
                    stored);
            return new ResumePoint(reset, Origin.CORRECTED);
        }
        // The broker's offset bounds the result even if the clocks differ by more than the check allows.
        long resumed = Math.min(check.firstSinceCommit(), copyOrStart(broker, mq, copy, end));
        if (stored > end) {
            warnBeyondEnd(mq, "Tidemark's", stored, end, resumed);
        } else {
            LOG.warn(
                    "group={} {}: messages before Tidemark's offset={} appear to be newer than its commit at {}; the"
                            + " topic may have been re-created, the broker may have lost messages, or the broker's clock"
                            + " may be ahead. Resuming at offset={}",
                    group,
                    mq,
                    stored,
                    lastMove,
                    resumed);
        }
        return new ResumePoint(resumed, Origin.CORRECTED);
    }

    /** Returns whether an operator chose the offset for this queue, and not for one that was deleted since. */
    private boolean wasSetAfterFirstMessage(
            OffsetsAtBrokers broker, MessageQueue mq, Position position, Instant lastMove)
            throws TidemarkException, MQClientException {
        Optional<Instant> set = cluster.operatorsMove(position, lastMove);
        return set.isPresent() && broker.firstStoreMillis(mq) <= set.get().toEpochMilli();
    }

    /** Never returns the end in place of the broker's offset: the messages before it may have been written after a loss. */
    private static long copyOrStart(OffsetsAtBrokers broker, MessageQueue mq, long copy, long end)
            throws MQClientException {
        return copy != NONE && copy <= end ? copy : broker.start(mq);
    }

    private ResumePoint withoutStoredOffset(OffsetsAtBrokers broker, MessageQueue mq, long copy)
            throws MQClientException {
        if (copy != NONE) {
            return new ResumePoint(withinQueue(broker, mq, copy), Origin.ADOPTED);
        }
        Long firstEnd = firstEnds.get(mq);
        return firstEnd == null
                ? ResumePoint.NONE
                : new ResumePoint(withinQueue(broker, mq, firstEnd), Origin.CORRECTED);
    }

    private ResumePoint checked(OffsetsAtBrokers broker, MessageQueue mq, long stored, long copy, long end)
            throws MQClientException {
        if (end != NONE && stored > end) {
            long resumed = copyOrStart(broker, mq, copy, end);
            warnBeyondEnd(mq, "Tidemark's", stored, end, resumed);
            return new ResumePoint(resumed, Origin.CORRECTED);
        }
        if (Math.max(copy, 0) != stored) {
            logDisagreement(mq, stored, stored, copy);
        }
        return new ResumePoint(stored, Origin.STORED);
    }

    /** Returns the broker's offset, or the queue's start if that offset is beyond the end. */
    private long withinQueue(OffsetsAtBrokers broker, MessageQueue mq, long copy) throws MQClientException {
        long end = endOrNone(broker, mq);
        if (end == NONE || copy <= end) {
            return copy;
        }
        long start = broker.start(mq);
        warnBeyondEnd(mq, "the broker's", copy, end, start);
        return start;
    }

    /** Tolerates a missing master, because consumers can still read from a slave. */
    private long endOrNone(OffsetsAtBrokers broker, MessageQueue mq) {
        try {
            return broker.end(mq);
        } catch (MQClientException e) {
            warnUnchecked(mq, "the queue's end", e);
            return NONE;
        }
    }

    private void warnUnchecked(MessageQueue mq, String what, MQClientException cause) {
        LOG.warn(
                "group={} {}: cannot read {} from the master, resuming no later than the broker's offset: {}",
                group,
                mq,
                what,
                cause.toString());
    }

    private void warnBeyondEnd(MessageQueue mq, String whose, long offset, long end, long resumed) {
        LOG.warn(
                "group={} {}: {} offset={} is beyond the queue's end={}; the topic may have been re-created, or the"
                        + " broker may have lost messages. Resuming at offset={}",
                group,
                mq,
                whose,
                offset,
                end,
                resumed);
    }

    private void logDisagreement(MessageQueue mq, long resumed, long stored, long copy) {
        LOG.info(
                "group={} {}: resuming at offset={}; Tidemark has offset={}, and the broker has offset={}",
                group,
                mq,
                resumed,
                stored,
                copy == NONE ? "none" : copy);
    }
}
