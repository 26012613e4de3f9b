package io.tidemark.broker.survivor;

import io.tidemark.broker.survivor.Correction.Action;

/**
 * A consumer whose offset in one queue counts messages that the master's log lacks. Not thread-safe.
 *
 * <p>It is sent back only once it has finished the messages in its cache, which its commit shows. They are in no log any more, and
 * new messages with the same offsets would displace them. Afterwards it can still commit its old offset, because a client's
 * offset only increases, or reaches the broker on a timer.
 */
final class Survivor {
    private enum Phase {
        /** It has not been sent back yet. */
        DRAINING,
        /** It has been sent back, but has not pulled there yet. */
        SENT_BACK,
        /** It reads the new messages. */
        READING
    }

    private Phase phase = Phase.DRAINING;

    /** The offset at which the group continues without a skip. */
    private long resume;

    /** The commits from {@code staleMin} to {@code staleMax} refer to the lost messages. The first is the consumer's last commit. */
    private long staleMin = Pull.NO_COMMIT;

    private long staleMax;
    private boolean hasPulled;

    /** Since when the consumer has pulled without committing any progress. */
    private long stalledNanos;

    Survivor(long resume) {
        this.resume = resume;
    }

    /** Returns a survivor whose pulls are right, and whose commit is not. A slave sends a consumer back in this way. */
    static Survivor withStaleCommit(long resume, long commit) {
        Survivor survivor = new Survivor(resume);
        survivor.staleMin = commit;
        survivor.staleMax = commit;
        survivor.phase = Phase.READING;
        return survivor;
    }

    boolean isReading() {
        return phase == Phase.READING;
    }

    boolean hasPulled() {
        return hasPulled;
    }

    /** Whether a commit differs from the last one, although the consumer has not pulled from this master. */
    boolean advancesUnseen(long commit) {
        return phase == Phase.DRAINING && !hasPulled && commit != staleMin;
    }

    long resume() {
        return resume;
    }

    /** Reports that another consumer of the group has moved on to this offset. */
    void raiseResume(long offset) {
        resume = Math.max(resume, offset);
    }

    /** Reports a pull, before its {@link #commit}. */
    void pulledAt(long offset) {
        if (offset <= resume) {
            phase = Phase.READING;
        }
    }

    /** Returns whether a commit may refer to the lost messages. Once one does not, the consumer is a survivor no more. */
    boolean commit(long offset, long nowNanos) {
        if (phase == Phase.DRAINING && offset != staleMin) {
            staleMin = offset;
            staleMax = Math.max(staleMax, offset);
            stalledNanos = nowNanos;
        }
        return phase != Phase.READING || (staleMin <= offset && offset <= staleMax);
    }

    /**
     * Decides on a pull from beyond {@link #resume}, after its {@link #commit}.
     *
     * @param isBeyondQueue whether a stock broker would make the consumer drop its queue too. Only then may this one, because a client
     *     of 4.9 takes the queue again after 10 to 30 s, and ignores a reset meanwhile
     * @param stallNanosMax how long to wait for a consumer that commits no progress
     */
    Action sendBack(Pull pull, boolean isBeyondQueue, long stallNanosMax, long nowNanos) {
        stalledNanos = hasPulled ? stalledNanos : nowNanos;
        hasPulled = true;
        staleMax = Math.max(staleMax, pull.offset);
        boolean isDrained = pull.isManual() || staleMin >= pull.offset;
        if (phase == Phase.DRAINING && !isDrained && nowNanos - stalledNanos < stallNanosMax) {
            return Action.WAIT;
        }
        phase = Phase.SENT_BACK;
        boolean restarts = isBeyondQueue && isDrained && (pull.isManual() || pull.commit != Pull.NO_COMMIT);
        return restarts ? Action.RESTART : Action.CONTINUE;
    }
}
