package io.tidemark.raft.write;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.command.Command;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * The writes of one log entry, from their proposal until the outcome is known. Any thread may settle the batch, that
 * is, set its outcome. Only the first outcome counts, so a timeout and a late response cannot both reach the clients.
 */
public final class ProposedBatch {

    private final long sequence;
    private final long term;
    private final Command command;
    private final byte[] encoded;
    private final List<PendingWrite> writes;
    private final long proposedNanos;
    private final BiConsumer<ProposedBatch, Outcome> settledTo;
    private final AtomicBoolean settled = new AtomicBoolean();
    private final AtomicBoolean observed = new AtomicBoolean();

    /** Whether the clients have received a result. This can happen before the batch is settled, on a timeout. */
    private final AtomicBoolean notified = new AtomicBoolean();

    /**
     * Whether the batch stays in flight after its clients have timed out. If so, it is settled only when Raft reports
     * the outcome of its entry.
     */
    private final boolean awaitsLog;

    private volatile long deadlineNanos;

    /** The reason that clients get on a timeout. Guarded by the batcher's lock. */
    private String timeoutReason = "timed out waiting for the log";

    /** The outcome of a settled batch. */
    public enum Outcome {
        APPLIED,
        /** Not appended to the log. Its commits can be retried in their original order. */
        RETURNED,
        /**
         * Not appended, because the leader rejected some of its commits. The commits are retried in smaller batches to
         * identify the rejected commits.
         */
        REJECTED_IN_PART,
        /**
         * In the log, but without effect because its condition was not met. The clients have been notified. This is a
         * normal outcome of a conditional commit, so it must not hold up other writes.
         */
        CONDITION_FAILED,
        /** Permanently rejected. The clients have been notified. */
        FAILED,
        /** May or may not be applied. The clients have been notified. */
        UNKNOWN;

        boolean isProposedAgain() {
            return this == RETURNED || this == REJECTED_IN_PART;
        }
    }

    public ProposedBatch(
            long sequence,
            long term,
            Command command,
            byte[] encoded,
            List<PendingWrite> writes,
            long proposedNanos,
            long deadlineNanos,
            boolean awaitsLog,
            BiConsumer<ProposedBatch, Outcome> settledTo) {
        this.sequence = sequence;
        this.term = term;
        this.command = command;
        this.encoded = encoded;
        this.writes = writes;
        this.proposedNanos = proposedNanos;
        this.deadlineNanos = deadlineNanos;
        this.awaitsLog = awaitsLog;
        this.settledTo = settledTo;
    }

    /** Returns the batch's number in this node's order of proposals. */
    long sequence() {
        return sequence;
    }

    /** Returns the leader's term for which the batch was built. */
    public long term() {
        return term;
    }

    public Command command() {
        return command;
    }

    public byte[] encoded() {
        return encoded;
    }

    List<PendingWrite> writes() {
        return writes;
    }

    /** Returns an upper bound on the positions that the batch adds to the table, unless it is the only one in flight. */
    int positions() {
        return ChangeAdmission.newPositionsMax(command);
    }

    /** Returns the number of writes from this node's own clients, as opposed to batches forwarded by followers. */
    int clientRequests() {
        int requests = 0;
        for (PendingWrite write : writes) {
            if (write.origin().isClient()) {
                requests++;
            }
        }
        return requests;
    }

    /** Returns the time at which the batch times out and its clients get "outcome unknown". */
    long deadlineNanos() {
        return deadlineNanos;
    }

    long proposedNanos() {
        return proposedNanos;
    }

    /**
     * Shortens the deadline to {@code atNanos}, unless the deadline is already earlier. Called when the node that the
     * batch was sent to has lost leadership.
     */
    void orphan(long atNanos) {
        deadlineNanos = Math.min(deadlineNanos, atNanos);
        timeoutReason = "the leader changed while the commit was in flight";
    }

    /**
     * Handles a timeout: the clients get "outcome unknown". A batch with {@code awaitsLog} stays in flight, because
     * its entry still has to be replicated and applied. If it freed its slot, retries would pile up behind it without
     * a bound. Later writes must also be validated against its effect.
     */
    void overdue() {
        if (awaitsLog) {
            deadlineNanos = Long.MAX_VALUE;
            reject(lostFailure(timeoutReason));
        } else {
            lost(timeoutReason);
        }
    }

    /** Settles the batch as applied at {@code revision}, where it changed {@code changed} positions. */
    public void applied(long revision, int changed) {
        if (settled.compareAndSet(false, true)) {
            if (notified.compareAndSet(false, true)) {
                for (PendingWrite write : writes) {
                    write.acknowledge(revision, changed);
                }
            }
            settledTo.accept(this, Outcome.APPLIED);
        }
    }

    /** Settles the batch as returned: a transient rejection kept it out of the log, so it can be retried. */
    public void returned() {
        if (settled.compareAndSet(false, true)) {
            settledTo.accept(this, Outcome.RETURNED);
        }
    }

    /**
     * Handles a rejection whose reason applies to only some of the batch's positions. If the batch holds a single
     * commit, that commit fails. A batch of several commits is retried in smaller batches, because the leader does not
     * report which commits it rejected.
     */
    public void rejectedForSome(StoreFailure failure) {
        if (writes.size() == 1) {
            failed(failure);
        } else if (settled.compareAndSet(false, true)) {
            settledTo.accept(this, Outcome.REJECTED_IN_PART);
        }
    }

    /**
     * Settles the batch as permanently rejected. If the failure's kind is {@link FailureKind#OUTCOME_UNKNOWN}, settles
     * the batch as unknown instead.
     */
    public void failed(StoreFailure failure) {
        if (settled.compareAndSet(false, true)) {
            reject(failure);
            settledTo.accept(
                    this,
                    switch (failure.kind()) {
                        case OUTCOME_UNKNOWN -> Outcome.UNKNOWN;
                        case CONDITION_FAILED -> Outcome.CONDITION_FAILED;
                        default -> Outcome.FAILED;
                    });
        }
    }

    /** Returns true only once, so that a batch that is applied after its timeout is not counted twice. */
    boolean markObserved() {
        return observed.compareAndSet(false, true);
    }

    boolean isSettled() {
        return settled.get();
    }

    /** Whether the clients are still waiting for a result. */
    boolean isAwaited() {
        return !notified.get();
    }

    /** Reports a failure to the clients, unless they already have a result. */
    void reject(StoreFailure failure) {
        if (notified.compareAndSet(false, true)) {
            for (PendingWrite write : writes) {
                write.reject(failure);
            }
        }
    }

    public void lost(String why) {
        failed(lostFailure(why));
    }

    private static StoreFailure lostFailure(String why) {
        return new StoreFailure(
                FailureKind.OUTCOME_UNKNOWN,
                "outcome unknown: " + why + "; it may or may not be applied, read the offset or retry");
    }
}
