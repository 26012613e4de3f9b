package io.tidemark.broker.sync;

import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Term;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One query of a position, from its arrival to its response. The term that lets it pass also supplies its offset. The broker can be promoted
 * before a thread responds, and the new term has loaded nothing. Thread-safe.
 */
public final class PendingQuery {
    private final Context context;
    private final Gate gate;
    private final Supplier<Term> terms;
    private final String row;
    private final int queueId;
    private final @Nullable Predicate<Runnable> lookUp;
    private final Runnable wakeStep;

    private volatile Term source;

    PendingQuery(
            Context context,
            Gate gate,
            Supplier<Term> terms,
            boolean mayLookUp,
            Runnable wakeStep,
            String row,
            int queueId) {
        this.context = context;
        this.gate = gate;
        this.terms = terms;
        this.wakeStep = wakeStep;
        this.row = row;
        this.queueId = queueId;
        this.source = terms.get();
        this.lookUp = mayLookUp ? source.workBefore(row, queueId) : null;
    }

    /**
     * Delays the query while a master loads, or while a slave asks Tidemark.
     *
     * @return false if the caller must serve the query now
     */
    public boolean delay(DelayedRequest request) {
        DelayedRequest afterWait = new DelayedRequest() {
            @Override
            public void serve() {
                source = terms.get();
                request.serve();
            }

            @Override
            public void reject() {
                request.reject();
            }
        };
        long nanos = context.environment.nanos();
        if (lookUp != null && gate.delayFor(lookUp, request::serve, afterWait, nanos)) {
            wakeStep.run();
            return true;
        }
        return gate.delayUnlessOpen(afterWait, nanos);
    }

    /** Returns the offset that the query gets in place of the one in the broker's table, or null. */
    public @Nullable Long offset() {
        Term term = source;
        term.starting(row, queueId);
        return context.control.changesOffsets ? term.served.get(row, queueId) : null;
    }
}
