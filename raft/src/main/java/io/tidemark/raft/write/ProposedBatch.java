package io.tidemark.raft.write;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * The commits of one log entry, or a change, from the moment they are proposed until their outcome is known. Any thread may settle
 * it; the first one counts, so a timer that gave up and a late answer cannot both speak to the clients.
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

    /** Whether its clients have been answered; at the latest when it is settled. */
    private final AtomicBoolean told = new AtomicBoolean();

    /** Whether it is under way until the log says what became of it, whenever its clients give up. */
    private final boolean awaitsLog;

    private volatile long deadlineNanos;

    /** Guarded by the batcher's lock. */
    private String whyOverdue = "no answer from the log in time";

    /** What the batcher needs to know of a settled batch. */
    public enum Outcome {
        APPLIED,
        /** Never proposed: its commits may be proposed again, in their order. */
        RETURNED,
        /** The same, and the leader will refuse some of them for good: in smaller batches it shows which. */
        REFUSED_IN_PART,
        /** Refused for good: its clients were told. */
        FAILED,
        /** Nobody knows whether it is or will be applied: its clients were told. */
        UNKNOWN;

        boolean isProposedAgain() {
            return this == RETURNED || this == REFUSED_IN_PART;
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

    /** Its place in the order in which this node proposed. */
    long sequence() {
        return sequence;
    }

    /** The term of the leader that it was made for. */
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

    /** At most how many positions it adds to the table; of a change nobody asks, since it is alone or adds none. */
    int positions() {
        return command instanceof CommitOffsets commits ? commits.positions() : 0;
    }

    /** How many requests of this node's own clients it answers; the others are batches that followers sent. */
    int clientRequests() {
        int requests = 0;
        for (PendingWrite write : writes) {
            if (write.origin().isClient()) {
                requests++;
            }
        }
        return requests;
    }

    /** When its clients are told that the outcome is unknown. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    long proposedNanos() {
        return proposedNanos;
    }

    /** The leader that it was sent to leads no longer: it is given up then, if not before. */
    void orphan(long atNanos) {
        deadlineNanos = Math.min(deadlineNanos, atNanos);
        whyOverdue = "the leader changed while the commit was under way";
    }

    /**
     * Its deadline has passed. One that awaits the log stays under way: what is proposed behind it must see what it has
     * done.
     */
    void overdue() {
        if (awaitsLog) {
            deadlineNanos = Long.MAX_VALUE;
            refuse(lostFailure(whyOverdue));
        } else {
            lost(whyOverdue);
        }
    }

    /** It is in the log at {@code revision}, applied, and changed so many positions. */
    public void applied(long revision, int changed) {
        if (settled.compareAndSet(false, true)) {
            if (told.compareAndSet(false, true)) {
                for (PendingWrite write : writes) {
                    write.acknowledge(revision, changed);
                }
            }
            settledTo.accept(this, Outcome.APPLIED);
        }
    }

    /** It was certainly not proposed, by a refusal that will pass. */
    public void returned() {
        if (settled.compareAndSet(false, true)) {
            settledTo.accept(this, Outcome.RETURNED);
        }
    }

    /** The leader refused it for some of its positions: for good when it has one commit, and for which is not known of several. */
    public void refusedForSome(StoreFailure failure) {
        if (writes.size() == 1) {
            failed(failure);
        } else if (settled.compareAndSet(false, true)) {
            settledTo.accept(this, Outcome.REFUSED_IN_PART);
        }
    }

    /** It was refused for good, or nobody knows ({@link FailureKind#OUTCOME_UNKNOWN}). */
    public void failed(StoreFailure failure) {
        if (settled.compareAndSet(false, true)) {
            refuse(failure);
            settledTo.accept(this, failure.kind() == FailureKind.OUTCOME_UNKNOWN ? Outcome.UNKNOWN : Outcome.FAILED);
        }
    }

    /** Whether its clients wait for an answer. */
    boolean isAwaited() {
        return !told.get();
    }

    /** Tells its clients, if they wait. */
    void refuse(StoreFailure failure) {
        if (told.compareAndSet(false, true)) {
            for (PendingWrite write : writes) {
                write.refuse(failure);
            }
        }
    }

    public void lost(String why) {
        failed(lostFailure(why));
    }

    private static StoreFailure lostFailure(String why) {
        return new StoreFailure(
                FailureKind.OUTCOME_UNKNOWN,
                "outcome unknown: " + why + "; it may or may not be applied, read the offset or ask again");
    }
}
