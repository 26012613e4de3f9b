package io.tidemark.rocketmq;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;

/** Brokers whose state the test sets. Every queue has the same bounds. Owned by the test's thread. */
final class ScriptedBrokers implements OffsetsAtBrokers {

    final Map<MessageQueue, Long> offsets = new HashMap<>();
    final Map<MessageQueue, Long> baselines = new HashMap<>();
    final Set<String> unreachable = new HashSet<>();

    /** The queues of all attempted commits. */
    final List<MessageQueue> attempts = new ArrayList<>();

    long start;
    long end = 1_000;
    boolean masterDown;
    boolean startsAtEnd;

    /** Returns the store time of the message at an offset, in milliseconds. */
    LongUnaryOperator storeMillis = offset -> 0;

    long bootMillis;

    /** Whether a search by time returns the nearest message, as in RocketMQ 4. */
    boolean searchesNearest;

    boolean searchFails;

    /** The highest result of a search, as in RocketMQ 4 after an old index file was touched. */
    long searchResultMax = Long.MAX_VALUE;

    /** Whether the next pull is redirected, as in RocketMQ 5 after a reset. */
    boolean resetPending;

    /** Creates a store of the group {@code billing} that uses these brokers. */
    TidemarkOffsetStore store(ClusterOffsets cluster, boolean shuttingDown) {
        return new TidemarkOffsetStore(
                cluster,
                "billing",
                Duration.ofSeconds(10),
                Duration.ZERO,
                () -> shuttingDown,
                store -> Optional.of(this),
                Runnable::run);
    }

    @Override
    public long offset(MessageQueue mq) throws MQClientException {
        failIf(unreachable.contains(mq.getBrokerName()));
        return offsets.getOrDefault(mq, QueueOffset.NONE);
    }

    @Override
    public long baseline(MessageQueue mq) {
        return baselines.getOrDefault(mq, QueueOffset.NONE);
    }

    @Override
    public void commitBaseline(MessageQueue mq, long offset) throws MQClientException {
        failIf(unreachable.contains(mq.getBrokerName()));
        baselines.put(mq, offset);
    }

    @Override
    public long start(MessageQueue mq) throws MQClientException {
        failIf(masterDown);
        return start;
    }

    @Override
    public long end(MessageQueue mq) throws MQClientException {
        failIf(masterDown);
        return end;
    }

    @Override
    public long offsetAt(MessageQueue mq, long timeMillis) throws MQClientException {
        failIf(masterDown || searchFails);
        if (start == end) {
            return 0;
        }
        long next = LongStream.range(start, end)
                .filter(offset -> storeMillis.applyAsLong(offset) >= timeMillis)
                .findFirst()
                .orElse(end);
        if (next > searchResultMax) {
            return searchResultMax;
        }
        if (!searchesNearest || next == start) {
            return next;
        }
        long sincePrevious = timeMillis - storeMillis.applyAsLong(next - 1);
        return next == end || sincePrevious <= storeMillis.applyAsLong(next) - timeMillis ? next - 1 : next;
    }

    @Override
    public Optional<Long> storeMillis(MessageQueue mq, long offset) throws MQClientException {
        failIf(masterDown);
        boolean redirected = resetPending || offset < start || offset > end;
        resetPending = false;
        return redirected ? Optional.empty() : Optional.of(storeMillis.applyAsLong(offset));
    }

    @Override
    public long firstStoreMillis(MessageQueue mq) throws MQClientException {
        failIf(masterDown);
        return start == end ? -1 : storeMillis.applyAsLong(start);
    }

    @Override
    public Optional<Long> bootMillis(MessageQueue mq) throws MQClientException {
        failIf(masterDown);
        return Optional.of(bootMillis);
    }

    @Override
    public boolean startsAtEnd(MessageQueue mq) {
        return startsAtEnd;
    }

    @Override
    public void commit(MessageQueue mq, long offset) throws MQClientException {
        attempts.add(mq);
        failIf(unreachable.contains(mq.getBrokerName()));
        offsets.put(mq, offset);
    }

    private static void failIf(boolean down) throws MQClientException {
        if (down) {
            throw new MQClientException("connection refused", null);
        }
    }
}
