package io.tidemark.rocketmq;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the offsets of a consumer's queues to the cluster, and tells what is not committed. Nothing here waits; any thread
 * sends, and answers come on the client's.
 */
final class QueueCommits {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    /** Who has waited longer than this for a last commit, in vain, waits for no other one for as long. */
    private static final Duration AWAY = Duration.ofSeconds(1);

    private record Sent(MessageQueue mq, QueueOffset queue, CompletableFuture<Optional<Throwable>> end) {}

    private final String group;
    private final ClusterOffsets cluster;
    private final LocalOffsets offsets;
    private final CommitsUnderWay underWay;

    /** For how long after the consumer got a queue its former owner may still commit. */
    private final Duration lateness;

    /** Until then, by {@link System#nanoTime}, the cluster counts as away. */
    private volatile long awayUntilNanos = System.nanoTime();

    QueueCommits(
            String group, ClusterOffsets cluster, LocalOffsets offsets, CommitsUnderWay underWay, Duration lateness) {
        this.group = group;
        this.cluster = cluster;
        this.offsets = offsets;
        this.underWay = underWay;
        this.lateness = lateness;
    }

    /** The position that a queue is for this group. */
    PositionKey key(MessageQueue mq) {
        return PositionKey.of(mq.getBrokerName(), mq.getTopic(), group, mq.getQueueId());
    }

    /** Sends a queue's offset unless the cluster has it. */
    void persist(MessageQueue mq) {
        QueueOffset queue = offsets.get(mq);
        if (queue != null) {
            List<Sent> sent = new ArrayList<>();
            sendDue(mq, queue, false, sent);
            tellOfFailures(sent);
        }
    }

    /**
     * Sends the offsets that the cluster does not have, or may not have for long. A queue that is not named is
     * forgotten, after its offset is sent if {@link QueueOffset#isDueUnnamed} requires that.
     * The last commit of a queue's former owner may come after this consumer's, and would stay there
     * as long as the queue stands still; so what was committed is sent again with every persist, until no such commit can
     * come.
     *
     * @param again whether to send what was committed again too
     */
    void persistAll(Set<MessageQueue> mqs, boolean again) {
        List<Sent> sent = new ArrayList<>();
        offsets.forEach((mq, queue) -> {
            boolean named = mqs.contains(mq);
            if (named || queue.isDueUnnamed()) {
                sendDue(mq, queue, named && again && queue.isYoungerThan(lateness), sent);
            } else if (!underWay.contains(mq)) {
                offsets.forgetIfDispensable(mq, queue);
            }
        });
        tellOfFailures(sent);
    }

    /**
     * Sends one offset.
     *
     * @param queue what the consumer has of the queue; null when it has nothing
     * @return never fails: why the offset was not committed, or empty
     */
    CompletableFuture<Optional<Throwable>> send(MessageQueue mq, @Nullable QueueOffset queue, long offset) {
        if (queue == null) {
            return sendNow(mq, null, new CommitAttempt(offset, QueueOffset.NONE));
        }
        synchronized (queue) {
            return sendNow(mq, queue, queue.sending(offset));
        }
    }

    /**
     * Waits until the last commit of a queue that is given away is answered, for a bounded time: an orderly
     * consumer lets go the broker's lock on it after that, and the next owner reads where to go on. While the cluster is
     * away only the first of many queues is waited for.
     */
    void awaitLast(MessageQueue mq, QueueOffset queue) {
        if (awayUntilNanos - System.nanoTime() > 0) {
            return;
        }
        long begunNanos = System.nanoTime();
        try {
            boolean answered = underWay.await(mq);
            if (!answered) {
                LOG.warn("group={} {}: the queue was given away before its last commit was answered", group, mq);
            }
            long endedNanos = System.nanoTime();
            if (!answered || (queue.failure().isPresent() && endedNanos - begunNanos > AWAY.toNanos())) {
                awayUntilNanos = endedNanos + AWAY.toNanos();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Under the queue's lock: of two threads that take and send, the one with the older offset must not send last. */
    private void sendDue(MessageQueue mq, QueueOffset queue, boolean again, List<Sent> sent) {
        synchronized (queue) {
            CommitAttempt attempt = queue.take(again);
            if (attempt != null) {
                sent.add(new Sent(mq, queue, sendNow(mq, queue, attempt)));
            }
        }
    }

    private CompletableFuture<Optional<Throwable>> sendNow(
            MessageQueue mq, @Nullable QueueOffset queue, CommitAttempt attempt) {
        CompletableFuture<Optional<Throwable>> end =
                commit(mq, attempt.offset()).handle((revision, failure) -> settle(mq, queue, attempt, failure));
        underWay.add(mq, end);
        return end;
    }

    private CompletableFuture<Long> commit(MessageQueue mq, long offset) {
        try {
            return cluster.commit(new Position(key(mq), offset));
        } catch (RuntimeException e) {
            // A name that breaks the rules, or a client that has been closed: told as every other failure.
            return CompletableFuture.failedFuture(e);
        }
    }

    private Optional<Throwable> settle(
            MessageQueue mq, @Nullable QueueOffset queue, CommitAttempt attempt, @Nullable Throwable failure) {
        if (queue == null) {
            return Optional.ofNullable(failure);
        }
        if (failure == null) {
            queue.succeeded(attempt);
            return Optional.empty();
        }
        boolean firstOfReset = queue.failed(attempt, failure);
        if (firstOfReset) {
            LOG.warn(
                    "group={} {}: an operator has reset this queue; restart the consumer to take it. Until then what"
                            + " it consumes is not committed, beginning with offset={}",
                    group,
                    mq,
                    attempt.offset());
        } else if (queue.isUnsent() && !offsets.has(mq, queue)) {
            LOG.warn(
                    "group={} {}: the last offset={} before the queue was given away was not committed, who has the"
                            + " queue now goes on from an older one: {}",
                    group,
                    mq,
                    queue.offset(),
                    failure.toString());
        }
        return Optional.of(failure);
    }

    /** In one line, once all are answered: when the cluster is away, every queue fails. */
    private void tellOfFailures(List<Sent> sent) {
        CompletableFuture<?>[] ends = sent.stream().map(Sent::end).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> unused = CompletableFuture.allOf(ends).thenRun(() -> {
            List<Sent> left = sent.stream()
                    .filter(each -> each.queue().isUnsent() && each.end().join().isPresent())
                    .filter(each -> offsets.has(each.mq(), each.queue()))
                    .toList();
            if (!left.isEmpty()) {
                Sent first = left.get(0);
                LOG.warn(
                        "group={}: offsets of {} queues were not committed, and are tried again at the next persist;"
                                + " {}: {}",
                        group,
                        left.size(),
                        first.mq(),
                        first.end().join().orElseThrow().toString());
            }
        });
    }
}
