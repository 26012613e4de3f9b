package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.wire.Claim;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Rehearses a master's restart, which compares the table that it last saved with what it has published since. Thread-safe. */
final class MasterForecast {
    /** A master publishes a mark every second, and may wait two more for its slave. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Context context;
    private final Status status;

    private volatile @Nullable Saved saved;
    /** The claim with the lineage of this master's last write. */
    private volatile @Nullable Claim published;

    private static final class Saved {
        final TableState state;
        /** Null while a slave is connected, whose promotion the broker is then judged by. That spares a copy of the table. */
        final @Nullable TableCopy table;

        Saved(Context context) {
            state = context.mark.read();
            table = context.log.hasReplica() ? null : TableCopy.of(context.offsets);
        }
    }

    MasterForecast(Context context, Status status) {
        this.context = context;
        this.status = status;
    }

    /** Reports that the broker saves its table. */
    void saved() {
        saved = new Saved(context);
    }

    /** @param claim null from a merge until its first write */
    void published(@Nullable Claim claim) {
        published = claim;
    }

    void rehearse(Rehearsal rehearsal) {
        Claim claim = published;
        Saved file = saved;
        Long writtenNanos = status.writtenNanos;
        if (status.state == Status.State.DETACHED || status.state == Status.State.FENCED) {
            rehearsal.add(status.state == Status.State.FENCED ? Risk.FENCED : Risk.UNREACHABLE, status.cause);
        } else if (claim == null || file == null || writtenNanos == null || context.mark.isReplaced()) {
            rehearsal.add(Risk.STARTING);
        } else if (context.nanos() - writtenNanos >= SILENCE_NANOS) {
            rehearsal.add(Risk.NOT_PUBLISHING);
        } else {
            compare(rehearsal, claim, file);
        }
    }

    private void compare(Rehearsal rehearsal, Claim claim, Saved file) {
        Evidence evidence = context.evidence(claim, file.state, context.log.end());
        if (file.table == null) {
            rehearsal.judge(evidence);
        } else {
            rehearsal.compare(
                    evidence,
                    new Witness(),
                    file.table::get,
                    TableCopy.of(context.offsets).rows());
        }
    }
}
