package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import java.util.Collections;
import java.util.List;

/** Rehearses a slave's promotion. */
final class SlaveForecast {
    /** A master publishes once one slave has the log, so another healthy slave can be a moment behind. */
    private static final long BEHIND_MILLIS_MAX = 1_000;

    private SlaveForecast() {}

    /** Thread-safe. */
    static void rehearse(OwnStore store, Standby standby, long firstLogEnd, Rehearsal rehearsal) {
        synchronized (standby) {
            MasterClaim newest = standby.newestClaim();
            if (newest == null || standby.isClosed()) {
                rehearsal.add(Risk.STARTING);
                return;
            }
            StoredState state = standby.state();
            long behindMillis = standby.behindMillis();
            if (state == null || behindMillis > BEHIND_MILLIS_MAX || state.claim.token != newest.token) {
                if (isCatchingUp(store.log.end(), firstLogEnd, newest)) {
                    rehearsal.add(Risk.LAGGING);
                }
                // Without a state, only a broker that has no message yet passes.
                rehearsal.judge(store.evidence(newest));
            }
            if (state == null && store.log.end() == 0 && newest.logPosition == 0) {
                rehearsal.setBehindMillis(0);
                rehearsal.compare(store.evidence(newest), standby.witness, store::ownOffset, Collections.emptyList());
            } else if (state != null) {
                rehearsal.setBehindMillis(behindMillis);
                // Without epochs, an operator promotes a slave by restarting it, and it then keeps its state, but
                // forgets what it has witnessed.
                Witness witness = newest.masterEpoch() == 0 ? new Witness() : standby.witness;
                Evidence evidence =
                        store.evidence(state.claim, store.mark.read(), store.log.end(), state.rows.values());
                rehearsal.judge(evidence);
                String missing = store.broker.catalog().missingTopic(state.rows.values());
                if (!missing.isEmpty()) {
                    rehearsal.add(Risk.UNCOPIED, missing);
                }
                rehearsal.compare(evidence, witness, store::ownOffset, state.rows.values());
                rehearsal.countOwnWrites(evidence);
                standby.unprovenRows()
                        .forEach(row -> rehearsal.countUnproven(store::ownOffset, state.rows.get(row.key()), row));
            }
        }
    }

    /** Whether the log has grown, but has not reached any checkpoint yet. Nothing then shows that it is another log. */
    private static boolean isCatchingUp(long logEnd, long firstLogEnd, MasterClaim newest) {
        List<Checkpoint> checkpoints = Lineage.parse(newest.lineage).checkpoints;
        return logEnd > firstLogEnd
                && !checkpoints.isEmpty()
                && checkpoints.stream().allMatch(checkpoint -> checkpoint.position > logEnd);
    }
}
