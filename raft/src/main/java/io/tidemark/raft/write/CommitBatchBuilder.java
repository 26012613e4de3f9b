package io.tidemark.raft.write;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.CommitOffsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the next log entry from the head of the queue: either a batch of commits or one change (any other write, such
 * as a reset or a delete). Rejects writes that must not be proposed. Used only by the batcher's thread.
 */
public final class CommitBatchBuilder {

    private static final Logger LOG = LoggerFactory.getLogger(CommitBatchBuilder.class);

    /** Size at which an entry accepts no more commits, so that one large entry does not delay all others. */
    private static final int ENTRY_BYTES_GOAL = 256 * 1024;

    /** The rejection of a forwarded write that this node must not propose. */
    static final StoreFailure OTHER_TERM = new StoreFailure(
            FailureKind.UNAVAILABLE,
            "this node is not the leader in the term that the commit was forwarded for, or it has"
                    + " returned an earlier commit of the same stream");

    /** The rejection of a commit to a held position. */
    static final StoreFailure HELD = new StoreFailure(
            FailureKind.HELD,
            "the position was reset and is held until a consumer reads the new offset, nothing was"
                    + " proposed; restart the consumer, so that it reads its offset");

    private final int positionsPerEntry;
    private final TableCapacity capacity;
    private final ChangeAdmission changes;
    private final OffsetTable table;
    private final LongSupplier clockMillis;
    private final BooleanSupplier logDiskLow;
    private final StoreFailure logDiskFull;

    /** The content of one log entry, ready to be proposed: a batch of commits, or one change. */
    static final class Batch {

        private final Command command;
        private final byte[] encoded;
        private final List<PendingWrite> writes;
        private final long deadlineNanos;

        private Batch(Command command, byte[] encoded, List<PendingWrite> writes, long deadlineNanos) {
            this.command = command;
            this.encoded = encoded;
            this.writes = writes;
            this.deadlineNanos = deadlineNanos;
        }

        Command command() {
            return command;
        }

        /** Returns the encoded command. The caller must not modify the array. */
        byte[] encoded() {
            return encoded;
        }

        List<PendingWrite> writes() {
            return writes;
        }

        /** Returns the earliest deadline of the batch's writes. */
        long deadlineNanos() {
            return deadlineNanos;
        }
    }

    /**
     * Creates a builder.
     *
     * @param positionsPerEntry the maximum number of positions in an entry, unless a single commit has more
     * @param capacity the table's capacity for new positions
     * @param clockMillis the clock for entry timestamps
     * @param logDiskLow whether the log's disk is nearly full, in which case a leader proposes nothing
     * @param logDiskFull the rejection that writes get while the log's disk is nearly full
     */
    public CommitBatchBuilder(
            int positionsPerEntry,
            TableCapacity capacity,
            OffsetTable table,
            LongSupplier clockMillis,
            BooleanSupplier logDiskLow,
            StoreFailure logDiskFull) {
        this.positionsPerEntry = positionsPerEntry;
        this.capacity = capacity;
        this.changes = new ChangeAdmission(table, capacity);
        this.table = table;
        this.clockMillis = clockMillis;
        this.logDiskLow = logDiskLow;
        this.logDiskFull = logDiskFull;
    }

    /**
     * Whether the entries in flight and the next entry could together fill the table. If so, the leader proposes one
     * entry at a time, so that it can count new positions exactly.
     *
     * @param head the first write of the next entry
     */
    boolean nearsBound(PendingWrite head, long positionsInFlight) {
        return capacity.isNearlyFull(positionsInFlight + Math.max(positionsPerEntry, head.newPositionsMax()));
    }

    /**
     * Removes the next entry's writes from the queue and encodes them. Returns null if all of them were rejected.
     *
     * @param queue must not be empty
     * @param writesMax the maximum number of commits in the entry
     */
    @Nullable
    Batch take(WriteQueue queue, Leadership.View view, int writesMax) {
        if (queue.head() instanceof PendingChange change) {
            queue.take();
            return change(change, view);
        }
        CommitOffsets.Builder entry = new CommitOffsets.Builder();
        List<PendingWrite> commits = new ArrayList<>();
        long deadlineNanos = Long.MAX_VALUE;
        // Followers check capacity too. Otherwise, when the table is full, a single new position would make the leader
        // reject the whole forwarded batch that contains it.
        boolean countNewKeys = nearsBound(queue.head(), 0) || capacity.isOutOfMemory();
        boolean diskLow = view.isLeader() && logDiskLow.getAsBoolean();
        boolean someHeld = table.held() > 0;
        boolean someReset = table.read(OffsetView::recordsResets);
        Set<PositionKey> newKeys = new HashSet<>();
        boolean alone = false;
        while (!alone
                && commits.size() < writesMax
                && !queue.isEmpty()
                && queue.head() instanceof PendingCommit commit
                && fits(entry, commit)) {
            boolean held = someHeld && table.read(commit::isHeld);
            // A follower's table can still show a position as held after the position was released. A follower
            // therefore does not reject a commit to a held position. It forwards the commit in a batch of its own, and
            // the leader decides.
            alone = held && !view.isLeader();
            if (alone && !commits.isEmpty()) {
                break;
            }
            queue.take();
            if (!commit.origin().mayBeProposedIn(view)) {
                commit.reject(OTHER_TERM);
            } else if (diskLow) {
                commit.reject(logDiskFull);
            } else if ((held && view.isLeader()) || (someReset && overwritesReset(commit))) {
                commit.rejectForSome(HELD);
            } else if (countNewKeys
                    && !table.read(offsets -> commit.joinNewKeys(offsets, newKeys, capacity.forCommits()))) {
                commit.rejectForSome(capacity.exhausted());
            } else {
                commit.addTo(entry);
                commits.add(commit);
                deadlineNanos = Math.min(deadlineNanos, commit.deadlineNanos());
            }
        }
        return commits.isEmpty() ? null : encode(entry.build(clockMillis.getAsLong()), commits, deadlineNanos);
    }

    private @Nullable Batch change(PendingChange change, Leadership.View view) {
        if (!change.origin().mayBeProposedIn(view)) {
            change.reject(OTHER_TERM);
        } else if (view.isLeader() && logDiskLow.getAsBoolean()) {
            change.reject(logDiskFull);
        } else if (overwritesReset(change)) {
            change.reject(HELD);
        } else {
            StoreFailure rejection =
                    view.isLeader() ? changes.rejection(change.command().unwrapped()) : null;
            if (rejection == null) {
                return encode(change.command().at(clockMillis.getAsLong()), List.of(change), change.deadlineNanos());
            }
            change.reject(rejection);
        }
        return null;
    }

    /**
     * Returns whether a write would overwrite a reset whose hold a query has released, against its sender's wish. The
     * node that receives the write decides, because a forwarded write does not carry that wish.
     */
    private boolean overwritesReset(PendingWrite write) {
        return write.origin().sparesResets()
                && table.read(view -> view.recordsResets()
                        && write.committedKeys().anyMatch(key -> view.resetRevision(key) > 0 && !view.held(key)));
    }

    private boolean fits(CommitOffsets.Builder entry, PendingCommit next) {
        return entry.positions() == 0
                || (entry.positions() + next.positions() <= positionsPerEntry
                        && entry.encodedBytes() + next.encodedBytes() <= ENTRY_BYTES_GOAL);
    }

    /**
     * Encodes the entry and checks that it decodes. The check is needed because an undecodable entry in the log would
     * stop every node.
     */
    private @Nullable Batch encode(Command command, List<PendingWrite> writes, long deadlineNanos) {
        byte[] encoded = CommandCodec.encode(command);
        try {
            CommandCodec.decode(encoded);
        } catch (CommandFormatException e) {
            LOG.error("entry {} cannot be decoded and is not proposed", command, e);
            StoreFailure rejected = new StoreFailure(
                    FailureKind.REFUSED, "internal error: the log entry does not decode, nothing was proposed");
            writes.forEach(write -> write.reject(rejected));
            return null;
        }
        return new Batch(command, encoded, writes, deadlineNanos);
    }
}
