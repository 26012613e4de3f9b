package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.journal.StandbyJournal;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.Term;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The term of a master. It answers the broker's threads, and leaves the work with Tidemark to its {@link Attachment}. */
public final class MasterTerm extends Term {
    private final StandbyJournal journal;
    final MasterProgress delays;
    final MasterForecast forecast;
    final Preloader preloader;
    private final Attachment attachment;
    private volatile boolean stopping;

    /**
     * Must be called as soon as the broker has the role.
     *
     * @param logEnd the end of the log when the broker got its table
     */
    public MasterTerm(Context context, Role role, long logEnd, @Nullable Standby standby, StandbyJournal journal) {
        super(context, new Status(Status.State.LOADING, role.epoch));
        this.journal = journal;
        this.delays = new MasterProgress(context.store, context.delivery, context.notices, context.environment, role);
        this.forecast = new MasterForecast(context.store, context.environment, status);
        this.preloader = new Preloader(context.store, context.notices, context.logger, served, delays, standby);
        this.attachment = new Attachment(context, role, this, tidemark, logEnd);
        context.store.record.setUnmerged();
    }

    @Override
    public long step() {
        return attachment.step();
    }

    @Override
    public long follow() {
        if (standby() != null) {
            return IDLE_MILLIS;
        }
        journal.discard();
        return 10 * IDLE_MILLIS;
    }

    @Override
    public @Nullable Standby standby() {
        return preloader.standby();
    }

    @Override
    public void rehearse(Rehearsal rehearsal) {
        forecast.rehearse(rehearsal);
    }

    @Override
    public void abort() {
        if (context.store.mark.isReplaced()) {
            preloader.tableReplaced();
        }
        super.abort();
    }

    @Override
    public void finish(boolean flush) {
        try {
            attachment.finish(flush);
        } finally {
            super.finish(flush);
        }
    }

    /** The broker can still accept commits while it shuts down, so its table gets a last, unsent mark. */
    @Override
    public void stopping(boolean serves) {
        stopping = true;
        if (context.store.mark.isReplaced()) {
            context.store.mark.inheritTrust(context.store.record.id());
        } else if (serves) {
            context.store.mark.advanceLocally();
        }
    }

    @Override
    public void timedOut() {
        advanceMark();
        preloader.timedOut(status.cause);
    }

    @Override
    public void advanceMark() {
        attachment.branch();
        context.store.mark.advance();
    }

    @Override
    public boolean followsEndedPolls() {
        return preloader.followsEndedPolls;
    }

    @Override
    public OwnProgress taken() {
        return delays.taken();
    }

    @Override
    public void saving() {
        forecast.saved();
    }

    /** After a late copy, the next tick closes the gate for a new merge, and its opening releases the query. */
    @Override
    public @Nullable Predicate<Runnable> workBefore(String row, int queueId) {
        return !stopping && context.store.mark.isReplaced() ? done -> true : null;
    }

    @Override
    public void starting(String row, int queueId) {
        super.starting(row, queueId);
        if (context.control.changesOffsets) {
            preloader.serving();
        }
    }

    @Override
    public void beforePop(String row) {
        preloader.serving();
        served.commit(row);
    }

    @Override
    public void beforeChange(String row) {
        attachment.branch();
    }

    @Override
    public void reset(String row) {
        served.removeRow(row);
    }

    @Override
    public void renewStamps(IntPredicate buckets) {
        attachment.branch();
        context.store.mark.renewAndAdvance(buckets);
    }
}
