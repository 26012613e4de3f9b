package io.tidemark.rocketmq;

import io.tidemark.client.BusyException;
import io.tidemark.client.HeldException;
import io.tidemark.client.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a consumer has come in one queue, and how much of that the cluster has. From the time when the consumer gets
 * the queue until it gives it away; one that comes back later is another one. Any thread.
 */
final class QueueOffset {

    /** No offset. */
    static final long NONE = -1;

    /** The next message to consume, or {@link #NONE} while nobody has said. */
    private long offset = NONE;

    private final SentCommits commits = new SentCommits();

    private final long sinceNanos = System.nanoTime();

    private boolean frozen;

    /**
     * Whether the offset is sent even by a persist that does not name the queue. True for an offset that the application set,
     * because a lite pull consumer may persist a subset of its queues. False after an increase-only update: a push consumer
     * makes one after every empty long poll, even for a queue that it lost long ago.
     */
    private boolean explicit;

    /** The cluster refuses commits because of a reset. */
    private boolean held;

    /** How many threads ask the cluster for the position at the moment. */
    private int readers;

    /** Why the offset was not committed; null when nothing was tried, or something was sent since. */
    private @Nullable Throwable failure;

    /** The consumer has come this far; counts unless the offset is frozen. */
    synchronized void update(long value, boolean increaseOnly) {
        if (!frozen) {
            offset = increaseOnly ? Math.max(offset, value) : value;
            explicit = !increaseOnly;
        }
    }

    /** Records that the consumer does not own the queue at the moment. */
    synchronized void disown() {
        explicit = false;
    }

    /** Returns whether the offset must be sent although a persist does not name the queue. */
    synchronized boolean isDueUnnamed() {
        return explicit && isUnsent();
    }

    /** Returns whether forgetting the queue loses an offset that was meant to be committed. */
    synchronized boolean losesCommit() {
        return isUnsent() && (explicit || failure != null);
    }

    /** Returns whether a persist that does not name the queue may forget it. */
    synchronized boolean isDispensable() {
        return readers == 0 && !isDueUnnamed() && !isHeld();
    }

    /** Returns the offset in memory, or the one that the application committed in its place. */
    synchronized long effectiveOffset() {
        return commits.cover(offset) && commits.lastOffset() != NONE ? commits.lastOffset() : offset;
    }

    /** Sets the offset for good. */
    synchronized void freeze(long value) {
        frozen = true;
        offset = value;
    }

    synchronized long offset() {
        return offset;
    }

    /** Whether there is something that the cluster neither has nor refuses for good. */
    synchronized boolean isUnsent() {
        return offset != NONE && !held && !commits.cover(offset);
    }

    /** Whether a reset keeps it from being committed. */
    synchronized boolean isHeld() {
        return held && offset != NONE;
    }

    /**
     * What has to be sent now, which then counts as sent; null when there is nothing. Nothing is sent while somebody
     * takes the position over: an old offset would otherwise undo a reset that has just been let go.
     *
     * @param again whether to send once more what was committed last, when there is nothing new
     */
    synchronized @Nullable CommitAttempt take(boolean again) {
        if (readers > 0 || held) {
            return null;
        }
        if (isUnsent()) {
            return sending(offset);
        }
        long last = commits.lastOffset();
        return again && last != NONE ? sending(last) : null;
    }

    /** An offset is sent: the one in memory, or one that stands in its place until memory changes. */
    synchronized CommitAttempt sending(long value) {
        CommitAttempt attempt = new CommitAttempt(value, offset);
        commits.add(attempt);
        failure = null;
        return attempt;
    }

    /** Whether the consumer has had the queue for less than this. */
    boolean isYoungerThan(Duration age) {
        return System.nanoTime() - sinceNanos < age.toNanos();
    }

    synchronized void succeeded(CommitAttempt attempt) {
        commits.succeeded(attempt);
    }

    /**
     * A commit has failed; the offset has to be sent again, unless another commit stands for it or a reset holds the
     * position.
     *
     * @return whether this is the first to tell of a reset
     */
    synchronized boolean failed(CommitAttempt attempt, Throwable why) {
        commits.failed(attempt);
        boolean first = !held && why instanceof HeldException;
        held |= first;
        if (isUnsent()) {
            failure = why;
        }
        return first;
    }

    /** Whether sending again soon may help where the client itself has not. */
    synchronized boolean isWorthAnotherTry() {
        return isUnsent()
                && (readers > 0 || failure instanceof BusyException || failure instanceof OutcomeUnknownException);
    }

    /** Why the offset was not committed, if that was tried. */
    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    synchronized void beginRead() {
        readers++;
    }

    synchronized void endRead() {
        readers--;
    }

    /** Resumes at an offset that was just read, which ends a hold. */
    synchronized void goOnFrom(ResumePoint point) {
        update(point.offset(), false);
        explicit = false;
        if (point.needsCommit()) {
            commits.clear();
        } else {
            commits.goOnFrom(point.offset());
        }
        held = false;
        failure = null;
    }

    /** Whether nothing is lost when it is forgotten. */
    synchronized boolean isEmpty() {
        return offset == NONE && readers == 0;
    }
}
