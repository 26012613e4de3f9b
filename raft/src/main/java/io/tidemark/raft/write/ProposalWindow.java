package io.tidemark.raft.write;

import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ConditionalCommit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The batches in flight, oldest first. The window has {@code entriesMax} slots. While the window is full,
 * commits queue up and the next batch grows. Only writes that {@linkplain PendingWrite#mayWait may wait} are ever delayed on purpose. Guarded by
 * the batcher's lock.
 *
 * <p>After any outcome other than success or an unmet condition, the window drains: it accepts no new batch until every batch in flight has
 * an outcome. Draining has two purposes. First, a returned batch (a batch that was not appended and can be retried) can
 * go back to the head of the queue without reordering writes. Second, a follower opens a new stream to the leader only
 * when no batch of the old stream is in flight.
 */
final class ProposalWindow {

    /**
     * The number of small brokers' writes and conditional commits that share one slot. They cannot be merged, so a full
     * window would only keep them from sharing a replication round and an fsync.
     */
    private static final int SHARES_PER_SLOT = 16;

    /** Such an entry takes one more share for each multiple of this size. */
    private static final int SHARE_BYTES = 16 * 1024;

    private final int entriesMax;
    private final NavigableMap<Long, ProposedBatch> inFlight = new TreeMap<>();
    private final List<ProposedBatch> returned = new ArrayList<>();

    /** The totals of {@link #inFlight}. */
    private long shares;

    private long positions;

    /** Whether new batches are blocked. Set by a failure or by {@code drain}, and cleared once the window is empty. */
    private boolean draining;

    /**
     * The highest sequence number of any batch that is in the log or might be in the log. A returned batch with a lower
     * number must not be retried, because it would be applied after a later batch.
     */
    private long possiblyAppendedSequence = -1;

    ProposalWindow(int entriesMax) {
        this.entriesMax = entriesMax;
    }

    boolean hasCapacity() {
        return !draining && shares / SHARES_PER_SLOT < entriesMax;
    }

    /** Returns an upper bound on the positions that the batches in flight add to the table. */
    long positionsInFlight() {
        return positions;
    }

    /** Blocks new batches until all batches in flight are settled. */
    void drain() {
        draining |= !inFlight.isEmpty();
    }

    /**
     * Shortens the deadlines of the batches in flight, because the leader that they were sent to has lost leadership.
     * Every deadline is capped at the same time, which is measured from when the oldest batch was proposed. Responses
     * arrive in order, so that is the earliest time at which the former leader can have stopped responding.
     *
     * @param timeoutNanos how long to wait for responses, measured from when the oldest batch was proposed
     */
    void orphan(long timeoutNanos) {
        if (!inFlight.isEmpty()) {
            long atNanos = inFlight.firstEntry().getValue().proposedNanos() + timeoutNanos;
            inFlight.values().forEach(batch -> batch.orphan(atNanos));
        }
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    int size() {
        return inFlight.size();
    }

    /** Whether no batch is in flight and no returned batch waits for {@link #takeReturned}. */
    boolean isSettled() {
        return inFlight.isEmpty() && returned.isEmpty();
    }

    void add(ProposedBatch batch) {
        inFlight.put(batch.sequence(), batch);
        shares += shares(batch);
        positions += batch.positions();
    }

    private static int shares(ProposedBatch batch) {
        return batch.command() instanceof BrokerCommand || batch.command() instanceof ConditionalCommit
                ? Math.min(SHARES_PER_SLOT, 1 + batch.encoded().length / SHARE_BYTES)
                : SHARES_PER_SLOT;
    }

    void settled(ProposedBatch batch, ProposedBatch.Outcome outcome) {
        if (inFlight.remove(batch.sequence()) != null) {
            shares -= shares(batch);
            positions -= batch.positions();
        }
        switch (outcome) {
            case APPLIED, CONDITION_FAILED ->
                possiblyAppendedSequence = Math.max(possiblyAppendedSequence, batch.sequence());
            case RETURNED, REJECTED_IN_PART -> {
                returned.add(batch);
                draining = true;
            }
            case FAILED, UNKNOWN -> {
                possiblyAppendedSequence = Math.max(possiblyAppendedSequence, batch.sequence());
                draining = true;
            }
        }
    }

    /** Whether draining has finished, so that {@link #takeReturned} should be called. */
    boolean hasDrained() {
        return draining && inFlight.isEmpty();
    }

    /**
     * Reopens a drained window and removes its returned batches, oldest first. Returns an empty list while the window
     * is still draining.
     */
    List<ProposedBatch> takeReturned() {
        if (!hasDrained()) {
            return List.of();
        }
        draining = false;
        return takeAllReturned();
    }

    /**
     * Removes the returned batches, oldest first, even if other batches are still in flight. Shutdown needs this,
     * because it cannot wait for the window to drain.
     */
    List<ProposedBatch> takeAllReturned() {
        List<ProposedBatch> taken = new ArrayList<>(returned);
        taken.sort(Comparator.comparingLong(ProposedBatch::sequence));
        returned.clear();
        return taken;
    }

    /** Whether a batch that was proposed after this one is in the log, or may be. */
    boolean wasOvertaken(ProposedBatch batch) {
        return batch.sequence() < possiblyAppendedSequence;
    }

    @Nullable
    ProposedBatch oldest() {
        return inFlight.isEmpty() ? null : inFlight.firstEntry().getValue();
    }

    /** Returns the deadline of the oldest batch that has not timed out, or {@link Long#MAX_VALUE} if there is none. */
    long deadlineNanos() {
        for (ProposedBatch batch : inFlight.values()) {
            if (batch.deadlineNanos() != Long.MAX_VALUE) {
                return batch.deadlineNanos();
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns the batches whose deadline is at or before a time, once that is true of the oldest. */
    List<ProposedBatch> dueBy(long nanos) {
        return deadlineNanos() > nanos
                ? List.of()
                : inFlight.values().stream()
                        .filter(batch -> batch.deadlineNanos() <= nanos)
                        .toList();
    }
}
