package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One caller of a commit, until it is answered. Belongs to the network thread; the caller sees the future alone.
 */
final class CommitWaiter {

    /** What it wants committed, in its order, each position once; of equal ones the last counts. */
    private final Map<PositionKey, Long> offsets;

    private final CompletableFuture<Long> answer;
    private @Nullable QueuedCommit commit;

    /** Why its value may have been committed although nobody has said so. */
    private @Nullable OutcomeUnknownException unknown;

    /** What was last said instead of committing it. */
    private @Nullable TidemarkException refusal;

    CommitWaiter(List<Position> positions, CompletableFuture<Long> answer) {
        this.offsets = new LinkedHashMap<>(2 * positions.size());
        positions.forEach(position -> offsets.put(position.key(), position.offset()));
        this.answer = answer;
    }

    Map<PositionKey, Long> offsets() {
        return offsets;
    }

    void waitsFor(QueuedCommit joined) {
        commit = joined;
    }

    /** What it waits for. */
    QueuedCommit commit() {
        QueuedCommit present = commit;
        if (present == null) {
            throw new IllegalStateException("a waiter without a commit");
        }
        return present;
    }

    void acknowledge(long revision) {
        answer.complete(revision);
    }

    void fail(TidemarkException failure) {
        OutcomeUnknownException before = unknown;
        answer.completeExceptionally(before == null ? failure : before);
    }

    /** It was sent, and nobody knows what became of it. */
    void outcomeUnknown(OutcomeUnknownException why) {
        unknown = why;
    }

    /** It was not committed this time, and will be sent again. */
    void refused(TidemarkException why) {
        refusal = why;
    }

    /** Returns whether an attempt to commit it has been rejected. */
    boolean wasRefused() {
        return refusal != null;
    }

    /** Its time is over. */
    void expire() {
        TidemarkException last = refusal;
        if (commit().isUnderWay() || commit().isWantedBesides(this)) {
            fail(new OutcomeUnknownException("no answer within the deadline, it may still be committed"));
        } else if (last != null) {
            String message = "not committed within the deadline, and will not be: " + last.getMessage();
            fail(last instanceof BusyException ? new BusyException(message) : new UnavailableException(message, last));
        } else {
            fail(new UnavailableException(
                    "not sent within the deadline, and will not be: " + "earlier commits were not settled"));
        }
    }
}
