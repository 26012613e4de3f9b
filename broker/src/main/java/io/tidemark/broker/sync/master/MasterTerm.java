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
    private final MasterDelays delays;
    private final MasterForecast forecast;
    private final HeadStart headStart;
    private final Attachment attachment;
    private volatile boolean stopping;

    /**
     * Must be called as soon as the broker has the role.
     *
     * @param cut the end of the log when the broker got its table
     */
    public MasterTerm(Context context, Role role, long cut, @Nullable Standby standby, StandbyJournal journal) {
        super(context, new Status(Status.State.LOADING, role.epoch));
        this.journal = journal;
        this.delays = new MasterDelays(context, role);
        this.forecast = new MasterForecast(context, status);
        this.headStart = new HeadStart(context, served, delays, standby);
        this.attachment = new Attachment(context, role, tidemark, status, served, delays, forecast, headStart, cut);
        context.store.setUnmerged();
    }

    @Override
    public long step() {
        return attachment.step();
    }

    @Override
    public long follow() {
        if (standby() == null) {
            journal.discard();
        }
        return 10 * IDLE_MILLIS;
    }

    @Override
    public @Nullable Standby standby() {
        return headStart.standby();
    }

    @Override
    public void rehearse(Rehearsal rehearsal) {
        forecast.rehearse(rehearsal);
    }

    @Override
    public void abort() {
        if (context.mark.isReplaced()) {
            headStart.tableReplaced();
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
        if (context.mark.isReplaced()) {
            context.mark.inheritTrust(context.store.id());
        } else if (serves) {
            context.mark.advanceLocally();
        }
    }

    @Override
    public void timedOut() {
        advanceMark();
        headStart.timedOut(status.cause);
    }

    @Override
    public void advanceMark() {
        attachment.branch();
        context.mark.advance();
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
        return !stopping && context.mark.isReplaced() ? done -> true : null;
    }

    @Override
    public void serving() {
        headStart.serving();
    }

    @Override
    public void beforePop(String row) {
        serving();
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
        context.mark.renewAndAdvance(buckets);
    }
}
