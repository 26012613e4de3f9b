package io.tidemark.rocketmq;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer's last persist, during its shutdown. Sends the remaining offsets and waits a bounded time for the
 * responses. Retries the failures that the client does not retry itself: a full client and an unknown outcome. Logs
 * every offset that stays uncommitted. Runs on the thread that shuts the consumer down.
 */
final class FinalPersist {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final String group;
    private final LocalOffsets offsets;
    private final CommitsInFlight inFlight;
    private final QueueCommits commits;
    private final Duration waitMax;

    FinalPersist(String group, LocalOffsets offsets, CommitsInFlight inFlight, QueueCommits commits, Duration waitMax) {
        this.group = group;
        this.offsets = offsets;
        this.inFlight = inFlight;
        this.commits = commits;
        this.waitMax = waitMax;
    }

    void run(Set<MessageQueue> mqs) {
        long deadlineNanos = System.nanoTime() + waitMax.toNanos();
        try {
            boolean again = false;
            do {
                if (!mqs.isEmpty()) {
                    commits.persistAll(mqs, !again);
                }
                again = inFlight.awaitAll(deadlineNanos)
                        && isWorthAnotherTry(mqs)
                        && System.nanoTime() + PAUSE.toNanos() < deadlineNanos;
                if (again) {
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
            } while (again);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.warn("group={}: interrupted while committing the last offsets", group);
        }
        logUncommitted();
    }

    private boolean isWorthAnotherTry(Set<MessageQueue> mqs) {
        return mqs.stream().map(offsets::get).anyMatch(queue -> queue != null && queue.isWorthAnotherTry());
    }

    private void logUncommitted() {
        for (MessageQueue mq : inFlight.pending()) {
            LOG.warn(
                    "group={} {}: the last offset={} got no response within {}; it may or may not be committed",
                    group,
                    mq,
                    offsets.offset(mq),
                    waitMax);
        }
        offsets.forEach((mq, queue) -> {
            if (queue.isHeld()) {
                LOG.warn(
                        "group={} {}: the last offset={} was not committed, since an operator has reset"
                                + " the queue; the next owner resumes at the reset offset",
                        group,
                        mq,
                        queue.offset());
            } else if (queue.losesCommit()) {
                LOG.warn(
                        "group={} {}: the last offset={} was not committed: {}",
                        group,
                        mq,
                        queue.offset(),
                        queue.failure().map(Throwable::toString).orElse("no persist was requested"));
            }
        });
    }
}
