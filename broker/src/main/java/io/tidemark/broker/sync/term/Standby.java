package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of Tidemark's offsets that a slave's log proves. A change waits until the log has its checkpoint, so a slave
 * that lags has an older state. Thread-safe; a caller that uses {@link #state} or {@link #witness} must hold this object's lock, or
 * have {@linkplain #close closed} it.
 */
public final class Standby {
    /** Beyond these limits, a change is combined with the one before. That bounds the memory, and costs a lagging slave precision. */
    public static final int WAITING_MAX = 1_024;

    private static final int WAITING_ROWS_MAX = 16_384;

    /** The first new mark may have been in flight when the slave started. The second follows all commits from before that start. */
    private static final int MARKS_UNTIL_CURRENT = 2;

    /** A master writes every second, and takes longer than this to restart. */
    public static final long RESTART_MILLIS_MIN = 2_000;

    public final Witness witness = new Witness();
    private final OwnStore store;
    private final Environment environment;

    /** Oldest first. */
    private final Deque<Change> waiting = new ArrayDeque<>();

    private int waitingRows;
    private @Nullable StoredState state;
    private boolean closed;

    /** Whether {@link #state} has come from Tidemark in this term. The table may have changed unseen since an earlier one. */
    private boolean followed;

    /** The rows that have changed since {@link #takeUnrecorded}; null if the state has not changed. */
    private @Nullable Map<String, Row> unrecorded;

    /** How often the state's mark has advanced. */
    private long marks;

    /** By row name, the value of {@link #marks} at a client's commit on this slave, while older changes may still arrive. */
    private final Map<String, Long> marksAtCommit = new HashMap<>();

    private @Nullable MasterClaim newestClaim;
    private long newestNanos;

    /** The log's end and the time at the last {@link #sampleLog}. */
    private long sampledEnd;

    private long sampledNanos;

    /** A time after which the log has still grown, so its master was alive. */
    private long grewNanos;

    /** The token of the master that the end of the log has come from; 0 if that is unknown. */
    private long tailToken;

    /** The newest change's token at the slave's last copy; empty once a state is known to be later than that copy. */
    private OptionalLong tokenAtCopy = OptionalLong.empty();

    private static final class Change {
        /** Has the changed rows, in which a row without positions was deleted. */
        final StoredState to;

        /** Whether there are no other rows. */
        final boolean isWhole;

        final long receivedNanos;

        Change(StoredState to, boolean isWhole, long receivedNanos) {
            this.receivedNanos = receivedNanos;
            this.to = to;
            this.isWhole = isWhole;
        }
    }

    /** @param earlier a state from before this term, or null */
    public Standby(OwnStore store, Environment environment, @Nullable StoredState earlier) {
        this.store = store;
        this.environment = environment;
        this.state = earlier == null ? null : earlier.withRows(new HashMap<>(earlier.rows));
        this.sampledNanos = environment.nanos();
        this.grewNanos = sampledNanos;
    }

    /**
     * Receives Tidemark's next change.
     *
     * @param isWhole whether {@code next} has all rows, and not only those that have changed
     */
    public synchronized void receive(StoredState next, boolean isWhole) {
        if (closed) {
            return;
        }
        newestClaim = next.claim;
        newestNanos = environment.nanos();
        Change change = new Change(next, isWhole, environment.nanos());
        // The oldest change stays as it is, so that the log reaches it at some time.
        if (waiting.size() >= WAITING_MAX || (waiting.size() > 1 && waitingRows >= WAITING_ROWS_MAX)) {
            Change last = waiting.removeLast();
            waitingRows -= last.to.rows.size();
            if (!isWhole) {
                last.to.rows.putAll(next.rows);
                change = new Change(
                        new StoredState(next.claim, next.revision, last.to.rows), last.isWhole, last.receivedNanos);
            }
        }
        waiting.add(change);
        waitingRows += change.to.rows.size();
        adoptProven();
    }

    /** Returns the newest state that the log has had the checkpoint of, or null. */
    public synchronized @Nullable StoredState state() {
        adoptProven();
        return state;
    }

    /** Whether there is a state that has come from Tidemark in this term. */
    public synchronized boolean hasFollowed() {
        adoptProven();
        return followed;
    }

    /**
     * Returns the state with the rows that have changed since the last call, or null if nothing has. A row without positions was deleted.
     *
     * @param whole whether to return a copy of all rows instead, even if none has changed
     */
    public synchronized @Nullable StoredState takeUnrecorded(boolean whole) {
        Map<String, Row> changed = unrecorded;
        unrecorded = null;
        if (state != null && whole) {
            return state.withRows(new HashMap<>(state.rows));
        }
        return state == null || changed == null ? null : state.withRows(changed);
    }

    /** Returns the claim of the newest change, proven or not; null before the first. */
    public synchronized @Nullable MasterClaim newestClaim() {
        return newestClaim;
    }

    /** Notes whether the log has grown, and from which master. A successor has another address, or has needed the time to restart. */
    public synchronized void sampleLog(@Nullable MasterClaim claim, long readNanos) {
        long end = store.log.end();
        if (claim == null || store.broker.followsOtherThan(claim.owner)) {
            tailToken = 0;
        } else if (end != sampledEnd) {
            long idleMillis = claim.idleMillis + TimeUnit.NANOSECONDS.toMillis(environment.nanos() - readNanos);
            tailToken = idleMillis < RESTART_MILLIS_MIN ? claim.token : 0;
        }
        if (end > sampledEnd && !store.log.isCommittedByMajority()) {
            grewNanos = sampledNanos;
        }
        sampledEnd = end;
        sampledNanos = environment.nanos();
    }

    /** Returns the position up to which the log is known to be that of the claim's holder. */
    public synchronized long provenEnd(Evidence evidence) {
        boolean hasTail = tailToken != 0 && tailToken == evidence.claim.token && store.log.end() == sampledEnd;
        return hasTail ? sampledEnd : evidence.provenPosition;
    }

    /** Returns for how long, at least, the claim's holder went on replicating after its last write to Tidemark. May be negative. */
    public synchronized long unsentMillis(MasterClaim last) {
        if (newestClaim == null || newestClaim.token != last.token) {
            return 0;
        }
        // Marks are times on the holder's clock. It may have written after this slave lost Tidemark.
        return TimeUnit.NANOSECONDS.toMillis(grewNanos - newestNanos) - (last.mark - newestClaim.mark);
    }

    /** Returns for how long a change has waited for the log. */
    public synchronized long behindMillis() {
        return waiting.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(environment.nanos() - waiting.getFirst().receivedNanos);
    }

    /** Returns the newest content of each row that waits for the log. */
    public synchronized Collection<Row> unprovenRows() {
        Map<String, Row> rows = new HashMap<>();
        waiting.forEach(change -> rows.putAll(change.to.rows));
        return rows.values();
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Ends the changes, and hands the state and the witness to the next master. */
    public synchronized void close() {
        closed = true;
    }

    /** Reports that RocketMQ has copied a master's table into the slave's. */
    public synchronized void copied() {
        witness.clear();
        tokenAtCopy = OptionalLong.of(newestClaim == null ? 0 : newestClaim.token);
    }

    /** Reports a client's commit on this slave. */
    public synchronized void committed(String row, int queueId) {
        witness.forget(row, queueId);
        marksAtCommit.put(row, marks);
    }

    private void adoptProven() {
        int proven = waiting.size();
        for (Iterator<Change> newest = waiting.descendingIterator();
                newest.hasNext() && !isProven(newest.next().to, store.log); ) {
            proven--;
        }
        for (; proven > 0; proven--) {
            Change change = waiting.remove();
            waitingRows -= change.to.rows.size();
            adopt(change);
        }
    }

    /** Whether a log has all that a state depends on. */
    public static boolean isProven(StoredState state, MessageLog log) {
        List<Checkpoint> checkpoints = state.lineage.checkpoints;
        return !checkpoints.isEmpty()
                && checkpoints.get(0).position > 0
                && checkpoints.get(0).isIn(log, log.end());
    }

    private void adopt(Change change) {
        StoredState before = followed ? state : null;
        StoredState after = change.to;
        Map<String, Row> rows = state == null ? new HashMap<>() : state.rows;
        if (change.isWhole) {
            rows.keySet().forEach(name -> after.rows.computeIfAbsent(name, Rows::deleted));
        }
        witness.follow(after.lineage);
        if (before != null && isBySameMaster(before, after) && isLaterThanTable(before, after)) {
            witness(before, after);
        } else if (before != null && !isBySameMaster(before, after)) {
            after.rows.forEach((name, row) -> witness.forgetDroppedResets(rows.get(name), row));
        }
        marks += before != null && after.claim.mark > before.claim.mark ? 1 : 0;
        Map<String, Row> changed = unrecorded == null ? new HashMap<>() : unrecorded;
        after.rows.forEach((name, row) -> {
            // The old key would keep a second copy of the name alive.
            if (!row.equals(rows.remove(name))) {
                changed.put(row.key(), row);
            }
            if (row.size() > 0) {
                rows.put(row.key(), row);
            }
        });
        state = after.withRows(rows);
        unrecorded = changed;
        followed = true;
    }

    /** A new master's first write can move offsets back that nobody has reset. */
    private static boolean isBySameMaster(StoredState before, StoredState after) {
        return before.claim.token == after.claim.token
                && before.claim.sequence <= after.claim.sequence
                && !after.lineage.versions.isEmpty()
                && before.lineage.latest().branch == after.lineage.latest().branch;
    }

    /** Whether a change was made after the slave's table last changed. A copy can overtake the changes that it includes. */
    private boolean isLaterThanTable(StoredState before, StoredState after) {
        Version own = store.mark.read().version;
        // The writer of a late change may have restarted without the plug-in, and have given the copy since.
        boolean mayPrecedeCopy = tokenAtCopy.isPresent() && after.claim.idleMillis >= RESTART_MILLIS_MIN;
        boolean passed = before.lineage.markOn(own.branch) > own.mark && !mayPrecedeCopy;
        if (passed || (tokenAtCopy.isPresent() && tokenAtCopy.getAsLong() < after.claim.token)) {
            tokenAtCopy = OptionalLong.empty();
        }
        return passed || (!tokenAtCopy.isPresent() && own.branch != after.lineage.latest().branch);
    }

    private static boolean mayBeEdited(TableState own) {
        return own.hasUnmasteredReset() && own.has(TableState.CHANGED_ON_SLAVE);
    }

    private void witness(StoredState before, StoredState after) {
        if (after.claim.mark > before.claim.mark) {
            witness.masterWrote();
        }
        if (marks < MARKS_UNTIL_CURRENT && mayBeEdited(store.mark.read())) {
            // The change may be older than an edit of the slave's file.
            return;
        }
        marksAtCommit.values().removeIf(atCommit -> marks - atCommit >= MARKS_UNTIL_CURRENT);
        after.rows.forEach((name, row) -> {
            if (marksAtCommit.containsKey(name)) {
                return;
            }
            Row old = before.rows.get(name);
            if (row.size() > 0) {
                witness.changed(old, row, !before.lineage.stamps.agree(after.lineage.stamps, Stamps.bucket(name)));
            } else if (old != null) {
                witness.deleted(name, store.offsets.rows().containsKey(name));
            }
        });
    }
}
