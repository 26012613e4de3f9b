package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides which of the resets that Tidemark holds a master applies as it attaches, and at which offset. Immutable. */
public final class WaitingResets {
    private final MessageLog log;
    private final Evidence evidence;
    private final long cut;
    private final boolean overflowed;
    private final boolean isRetry;

    /**
     * @param cut the end of the log when the broker became master
     * @param overflowed whether Tidemark has lost track of which resets a master has received
     * @param isRetry whether an earlier merge may have applied the resets before an internal error
     */
    public WaitingResets(MessageLog log, Evidence evidence, long cut, boolean overflowed, boolean isRetry) {
        this.log = log;
        this.evidence = evidence;
        this.cut = cut;
        this.overflowed = overflowed;
        this.isRetry = isRetry;
    }

    /**
     * Whether no consumer has moved on from a reset that an earlier master received.
     *
     * @param wasServed whether the broker has had the reset's offset
     * @param isMoved whether the position has changed since the broker became master
     */
    public boolean isPending(
            String row, int queueId, long target, @Nullable Long own, boolean wasServed, boolean isMoved) {
        if (Objects.equals(own, target)) {
            // Beyond a short log, the offset is lowered only for the consumer that asks.
            return log.contains(RowNames.topic(row), queueId, target, cut);
        }
        if (isRetry || overflowed) {
            return !isRetry;
        }
        if (!isMoved
                && (evidence.table == Decision.Table.OLDER || (own == null && evidence.decide(row) != Decision.KEEP))) {
            return true;
        }
        return !wasServed && evidence.mayLackReset(row);
    }

    /** Whether a reset that is not {@linkplain #isPending pending} may never have reached a consumer. */
    public boolean mayDrop() {
        // Without a claim, Tidemark has not recorded whether any master saw the reset.
        return evidence.claim.mark == 0 || isRetry;
    }

    /**
     * Returns a reset's offset, lowered to what the log has.
     *
     * @param isUnseen whether no master has received the reset, so that it may be later than the broker's promotion
     */
    public long target(String row, int queueId, long offset, boolean isUnseen, @Nullable Long own) {
        boolean unproven = evidence.log == Decision.Log.SHORT && !Objects.equals(own, offset);
        long bound = unproven ? evidence.provenPosition : isUnseen || overflowed ? Long.MAX_VALUE : cut;
        return log.clamp(RowNames.topic(row), queueId, offset, bound);
    }
}
