package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One caller that waits for a commit. Accessed only by the network thread; the caller sees only the future. */
final class CommitWaiter {

    /** The caller's offsets in the given order. For a duplicate position, the last offset wins. */
    private final Map<PositionKey, Long> offsets;

    private final CompletableFuture<Long> result;
    private @Nullable QueuedCommit commit;

    /**
     * Set if an attempt ended with an unknown outcome. It replaces any later failure, because that attempt may have
     * been applied.
     */
    private @Nullable OutcomeUnknownException unknown;

    /** The latest rejection, reported if the deadline passes. */
    private @Nullable TidemarkException rejection;

    CommitWaiter(List<Position> positions, CompletableFuture<Long> result) {
        this.offsets = new LinkedHashMap<>(2 * positions.size());
        positions.forEach(position -> offsets.put(position.key(), position.offset()));
        this.result = result;
    }

    Map<PositionKey, Long> offsets() {
        return offsets;
    }

    void waitsFor(QueuedCommit joined) {
        commit = joined;
    }

    /** Returns the commit that this caller waits for. */
    QueuedCommit commit() {
        QueuedCommit present = commit;
        if (present == null) {
            throw new IllegalStateException("a waiter without a commit");
        }
        return present;
    }

    void acknowledge(long revision) {
        result.complete(revision);
    }

    void fail(TidemarkException failure) {
        OutcomeUnknownException before = unknown;
        result.completeExceptionally(before == null ? failure : before);
    }

    /** Records that an attempt ended with an unknown outcome. */
    void outcomeUnknown(OutcomeUnknownException why) {
        unknown = why;
    }

    /** Records that an attempt was rejected and will be retried. */
    void rejected(TidemarkException why) {
        rejection = why;
    }

    /** Returns whether an attempt to commit it has been rejected. */
    boolean wasRejected() {
        return rejection != null;
    }

    /** Fails the caller at its deadline. The outcome is unknown if its offsets are in flight or may still be sent. */
    void expire() {
        TidemarkException last = rejection;
        if (commit().isInFlight() || commit().isSentForOthers(this)) {
            fail(new OutcomeUnknownException("no response within the deadline; it may still be committed"));
        } else if (last != null) {
            String message = "not committed within the deadline, and not applied: " + last.getMessage();
            fail(last instanceof BusyException ? new BusyException(message) : new UnavailableException(message, last));
        } else {
            fail(new UnavailableException("not sent within the deadline, because earlier commits were not settled"));
        }
    }
}
