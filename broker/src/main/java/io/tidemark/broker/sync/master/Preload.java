package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Descent;
import io.tidemark.broker.sync.decision.Difference;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.Facts;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.wire.Row;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Brings a new master's table up to a state that it has without the claim, such as its {@code Standby}. Consumers are then
 * protected even if the {@link Merge} comes late, or finds offsets that the log cannot prove. Used once, by one thread.
 */
final class Preload {
    private final OwnStore store;
    private final Origin origin;
    private final ServedOffsets served;
    private final Evidence evidence;
    private int taken;

    Preload(OwnStore store, Origin origin, ServedOffsets served, Evidence evidence) {
        this.store = store;
        this.origin = origin;
        this.served = served;
        this.evidence = evidence;
    }

    /** Changes the table, which must be on its master's branch, and the origin with it. Returns the number of offsets taken. */
    int run(StoredState state) {
        Comparison comparison = new Comparison(evidence, origin.witness);
        Descent descent = state.compare(
                comparison,
                origin.table,
                (row, queueId, facts) -> facts.offset == null
                        ? delete(row, facts)
                        : take(row, queueId, facts.provenTo(evidence.provenOffset(row, queueId, facts.offset, 0))));
        descent.keepUnsentChanges(origin.table.names());
        origin.heldAhead.clear();
        state.rows.values().stream().filter(Rows::hasHeld).forEach(row -> noteHeld(comparison, row));
        if (evidence.isTrusted()) {
            origin.state = descent.relatedState();
            origin.hasTakenState = true;
            store.mark.adopt(origin.state);
        }
        return taken;
    }

    private void noteHeld(Comparison comparison, Row row) {
        for (int i = 0; i < row.size(); i++) {
            int queueId = row.queueId(i);
            Long own = origin.table.get(row.key(), queueId);
            if (row.held(i)
                    && Decision.of(comparison.facts(row.key(), queueId, own, row.offset(i), true)).difference
                            == Difference.BEHIND) {
                origin.heldAhead
                        .computeIfAbsent(row.key(), name -> new TreeMap<>())
                        .put(
                                queueId,
                                store.log.clamp(
                                        RowNames.topic(row.key()), queueId, row.offset(i), evidence.provenPosition));
            }
        }
    }

    private Decision take(String row, int queueId, Facts facts) {
        boolean isMoved = store.touched.has(row, queueId)
                || !Objects.equals(origin.table.get(row, queueId), store.ownOffset(row, queueId));
        Decision decision = Decision.of(facts.with(Fact.MOVED, isMoved));
        Long offset = decision.offset();
        if (offset != null) {
            served.take(row, queueId, offset);
            origin.table.set(row, queueId, offset);
            taken++;
        }
        return decision;
    }

    private Decision delete(String row, Facts facts) {
        boolean isMoved = store.touched.hasAnyOf(row)
                || !origin.table.row(row).equals(Rows.valid(store.offsets.rows().get(row)));
        Decision decision = Decision.of(facts.with(Fact.MOVED, isMoved));
        if (decision.isTaken()) {
            store.offsets.remove(row);
            origin.table.put(row, new TreeMap<>());
        }
        return decision;
    }
}
