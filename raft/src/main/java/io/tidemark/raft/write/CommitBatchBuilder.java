package io.tidemark.raft.write;

import io.tidemark.core.command.CloneGroup;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.CommandFormatException;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.core.command.ResetOffsets;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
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
 * Takes commits, or one change, from the head of the queue for one entry, and refuses those that may not become one. In the
 * batcher's turn.
 */
public final class CommitBatchBuilder {

    private static final Logger LOG = LoggerFactory.getLogger(CommitBatchBuilder.class);

    /** Beyond this an entry takes no further commit, so that one entry does not hold up all others. */
    private static final int ENTRY_BYTES_GOAL = 256 * 1024;

    /** What is said of a forwarded commit that this node may not propose. */
    static final StoreFailure OTHER_TERM = new StoreFailure(
            FailureKind.UNAVAILABLE,
            "this node does not lead in the term that the commit was sent to, or has sent back one before it");

    /** What is said of a commit to a position that was reset. */
    private static final StoreFailure HELD = new StoreFailure(
            FailureKind.HELD,
            "the position was reset and nobody has read it since to go on from there, nothing was proposed; restart the"
                    + " consumer, so that it reads its offset");

    private final int positionsPerEntry;
    private final TableCapacity room;
    private final OffsetTable table;
    private final LongSupplier clockMillis;
    private final BooleanSupplier logDiskLow;
    private final StoreFailure logDiskFull;

    /** The commits of one entry, or the change that is one, ready to be proposed. */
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

        /** The command as the entry's bytes; not to be changed. */
        byte[] encoded() {
            return encoded;
        }

        List<PendingWrite> writes() {
            return writes;
        }

        /** The earliest deadline among them. */
        long deadlineNanos() {
            return deadlineNanos;
        }
    }

    /**
     * @param positionsPerEntry how many positions an entry takes, unless one commit alone has more
     * @param room for how many new positions the table has room
     * @param clockMillis the clock that gives an entry its time
     * @param logDiskLow whether the log's disk is nearly full; a leader then proposes nothing
     * @param logDiskFull what is said in that case
     */
    public CommitBatchBuilder(
            int positionsPerEntry,
            TableCapacity room,
            OffsetTable table,
            LongSupplier clockMillis,
            BooleanSupplier logDiskLow,
            StoreFailure logDiskFull) {
        this.positionsPerEntry = positionsPerEntry;
        this.room = room;
        this.table = table;
        this.clockMillis = clockMillis;
        this.logDiskLow = logDiskLow;
        this.logDiskFull = logDiskFull;
    }

    /**
     * Whether the table could reach a bound by what is under way and one entry more. Then a leader proposes one entry
     * at a time, so that new positions are counted exactly.
     *
     * @param head what the entry will begin with
     */
    boolean nearsBound(PendingWrite head, long positionsUnderWay) {
        return room.isNearlyFull(positionsUnderWay + Math.max(positionsPerEntry, head.positions()));
    }

    /** Whether it takes a look into the table to judge what comes next: that may have to wait for the state machine. */
    boolean looksIntoTable(PendingWrite next) {
        return next instanceof PendingChange || table.held() > 0 || nearsBound(next, 0) || room.isOutOfMemory();
    }

    /**
     * What the next entry is made of, or null when all that was taken was refused.
     *
     * @param queue not empty
     * @param writesMax of how many commits at most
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
        // A follower looks too, so that one commit's new position does not get its whole batch refused by the leader.
        boolean countNewKeys = nearsBound(queue.head(), 0) || room.isOutOfMemory();
        boolean diskLow = view.isLeader() && logDiskLow.getAsBoolean();
        boolean someHeld = table.held() > 0;
        Set<PositionKey> newKeys = new HashSet<>();
        boolean alone = false;
        while (!alone
                && commits.size() < writesMax
                && !queue.isEmpty()
                && queue.head() instanceof PendingCommit commit
                && fits(entry, commit)) {
            boolean held = someHeld && table.read(commit::isHeld);
            // A follower's table may not know yet that the position was let go: the leader judges, and this one alone.
            alone = held && !view.isLeader();
            if (alone && !commits.isEmpty()) {
                break;
            }
            queue.take();
            if (!commit.origin().mayBeProposedIn(view)) {
                commit.refuse(OTHER_TERM);
            } else if (diskLow) {
                commit.refuse(logDiskFull);
            } else if (held && view.isLeader()) {
                commit.refuseForSome(HELD);
            } else if (countNewKeys
                    && !table.read(offsets -> commit.joinNewKeys(offsets, newKeys, room.forCommits()))) {
                commit.refuseForSome(room.exhausted());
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
            change.refuse(OTHER_TERM);
        } else if (view.isLeader() && logDiskLow.getAsBoolean()) {
            change.refuse(logDiskFull);
        } else {
            StoreFailure full = view.isLeader() ? lackOfRoom(change.command()) : null;
            if (full == null) {
                return encode(change.command().at(clockMillis.getAsLong()), List.of(change), change.deadlineNanos());
            }
            change.refuse(full);
        }
        return null;
    }

    /**
     * What is said of a change when the table cannot take what it adds at most; null when it can. Nothing else is under way,
     * so the count is exact.
     */
    private @Nullable StoreFailure lackOfRoom(Command change) {
        if (change instanceof ResetOffsets reset
                && reset.positions().positions() > room.forChanges()
                && table.read(offsets -> newPositions(reset, offsets)) > room.forChanges()) {
            return room.exhausted();
        }
        if (change instanceof CloneGroup clone) {
            if (table.positions() > room.forChanges()
                    && table.read(offsets -> offsets.positionsIn(clone.source())) > room.forChanges()) {
                return room.exhausted();
            }
            if (!room.hasMemoryFor(table.heapBytes())
                    && !room.hasMemoryFor(table.read(offsets -> offsets.heapBytesOf(clone.source())))) {
                return room.outOfMemory();
            }
        }
        return null;
    }

    private static long newPositions(ResetOffsets reset, OffsetView offsets) {
        long[] count = {0};
        reset.positions().forEach((row, queueId, offset) -> {
            if (offsets.offset(new PositionKey(row, queueId)) == OffsetView.NONE) {
                count[0]++;
            }
        });
        return count[0];
    }

    private boolean fits(CommitOffsets.Builder entry, PendingCommit next) {
        return entry.positions() == 0
                || (entry.positions() + next.positions() <= positionsPerEntry
                        && entry.encodedBytes() + next.encodedBytes() <= ENTRY_BYTES_GOAL);
    }

    /** Encodes the entry and reads it back: what cannot be decoded must not reach the log, where it would stop every node. */
    private @Nullable Batch encode(Command command, List<PendingWrite> writes, long deadlineNanos) {
        byte[] encoded = CommandCodec.encode(command);
        try {
            CommandCodec.decode(encoded);
        } catch (CommandFormatException e) {
            LOG.error("The entry {} does not decode and is not proposed", command, e);
            StoreFailure refused = new StoreFailure(
                    FailureKind.REFUSED, "internal error: the log entry does not decode, nothing was proposed");
            writes.forEach(write -> write.refuse(refused));
            return null;
        }
        return new Batch(command, encoded, writes, deadlineNanos);
    }
}
