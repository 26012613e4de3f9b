package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.MasterClaim;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Rehearses a master's restart, which compares the table that it last saved with what it has published since. Thread-safe. */
final class MasterForecast {
    /** A master publishes a mark every second, and may wait two more for its slave. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OwnStore store;
    private final Environment environment;
    private final Status status;

    private volatile @Nullable Saved saved;
    /** The claim with the lineage of this master's last write. */
    private volatile @Nullable MasterClaim published;

    private static final class Saved {
        final TableState state;
        /** Null while a slave is connected, whose promotion the broker is then judged by. That spares a copy of the table. */
        final @Nullable TableCopy table;

        Saved(OwnStore store) {
            state = store.mark.read();
            table = store.log.hasReplica() ? null : TableCopy.of(store.offsets);
        }
    }

    MasterForecast(OwnStore store, Environment environment, Status status) {
        this.store = store;
        this.environment = environment;
        this.status = status;
    }

    /** Reports that the broker saves its table. */
    void saved() {
        saved = new Saved(store);
    }

    /** @param claim null from a merge until its first write */
    void published(@Nullable MasterClaim claim) {
        published = claim;
    }

    void rehearse(Rehearsal rehearsal) {
        MasterClaim claim = published;
        Saved file = saved;
        Long writtenNanos = status.writtenNanos;
        if (status.state == Status.State.DETACHED) {
            rehearsal.addFailure(status.diagnosis, status.cause);
        } else if (status.state == Status.State.FENCED) {
            rehearsal.add(Risk.FENCED, status.cause);
        } else if (claim == null || file == null || writtenNanos == null || store.mark.isReplaced()) {
            rehearsal.add(Risk.STARTING);
        } else if (environment.nanos() - writtenNanos >= SILENCE_NANOS) {
            rehearsal.add(Risk.NOT_PUBLISHING);
        } else {
            compare(rehearsal, claim, file);
        }
    }

    private void compare(Rehearsal rehearsal, MasterClaim claim, Saved file) {
        Evidence evidence = store.evidence(claim, file.state, store.log.end());
        if (file.table == null) {
            rehearsal.judge(evidence);
        } else {
            rehearsal.compare(
                    evidence,
                    new Witness(),
                    file.table::get,
                    file.table.changes().values());
        }
    }
}
