package io.tidemark.broker.sync;

import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.master.Prefetch;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.Term;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The term of a broker that has no role yet, or is between two. It sends notices, and keeps the standby for the next term. */
final class StartingTerm extends Term {
    private static final long RETRY_MILLIS = 200;

    private volatile @Nullable Standby standby;

    /** Whether {@link #follow} has yet to {@link Prefetch}. */
    private boolean prefetches;

    StartingTerm(Context context, @Nullable Standby standby, boolean prefetches) {
        super(context, new Status(Status.State.LOADING, 0));
        this.standby = standby;
        this.prefetches = prefetches;
    }

    @Override
    public long step() {
        try {
            context.notices.send(tidemark);
            status.cause = "";
            return IDLE_MILLIS;
        } catch (IOException e) {
            status.cause = String.valueOf(e.getMessage());
            return RETRY_MILLIS;
        }
    }

    @Override
    public long follow() {
        if (prefetches) {
            prefetches = false;
            Standby read = Prefetch.read(context);
            standby = read == null ? standby : read;
        }
        return IDLE_MILLIS;
    }

    @Override
    public @Nullable Standby standby() {
        return standby;
    }

    @Override
    public void rehearse(Rehearsal rehearsal) {
        rehearsal.add(Risk.STARTING);
    }

    @Override
    public void timedOut() {
        context.store.mark.set(TableState.CHANGED_ON_SLAVE);
    }
}
