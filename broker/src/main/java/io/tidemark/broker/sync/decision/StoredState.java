package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One state of Tidemark's offsets that a broker has read without the claim. Not thread-safe. */
public final class StoredState {
    public final MasterClaim claim;
    public final Lineage lineage;

    /** A revision that the state includes. */
    public final long revision;

    /** All rows, by name. */
    public final Map<String, Row> rows;

    /** Decides a position whose offsets differ, or a row that Tidemark lacks, and may carry that out. */
    public interface Decider {
        Decision decide(String row, int queueId, Facts facts);
    }

    public StoredState(MasterClaim claim, long revision, Map<String, Row> rows) {
        this(claim, Lineage.parse(claim.lineage), revision, rows);
    }

    private StoredState(MasterClaim claim, Lineage lineage, long revision, Map<String, Row> rows) {
        this.claim = claim;
        this.lineage = lineage;
        this.revision = revision;
        this.rows = rows;
    }

    public StoredState withRows(Map<String, Row> others) {
        return new StoredState(claim, lineage, revision, others);
    }

    /**
     * Lists the rows between two reads of the claim, whose later checkpoint covers them. Returns null if a reset or another master came
     * in between.
     */
    public static @Nullable StoredState read(Tidemark tidemark, MasterClaim before) throws IOException {
        Map<String, Row> rows = StoredOffsets.list(tidemark);
        MasterClaim after = tidemark.describeClaim();
        Lineage first = Lineage.parse(before.lineage);
        Lineage last = Lineage.parse(after.lineage);
        boolean onlyProgress = before.token == after.token
                && first.latest().branch == last.latest().branch
                && first.stamps.equals(last.stamps);
        // The rows are only known to include the earlier mark.
        return onlyProgress
                ? new StoredState(
                        after.with(last.with(last.checkpoints, first.versions).format(), after.logPosition),
                        after.token,
                        rows)
                : null;
    }

    /** Compares all of a table with this state. A held reset is left to the merge, which alone can release it. */
    public Descent compare(Comparison comparison, TableCopy table, Decider decider) {
        Descent descent = new Descent(comparison);
        for (Row row : rows.values()) {
            String name = row.key();
            if (table.hasAll(row)) {
                continue;
            }
            for (int i = 0; i < row.size(); i++) {
                int queueId = row.queueId(i);
                Facts facts = comparison.facts(name, queueId, table.get(name, queueId), row.offset(i), row.held(i));
                Decision decision = row.held(i) ? Decision.of(facts) : decider.decide(name, queueId, facts);
                descent.add(name, decision);
                if (row.held(i) && decision.difference.isLater()) {
                    descent.addUnstampedReset(name);
                }
            }
        }
        for (String name : table.names()) {
            if (!rows.containsKey(name) && RowNames.isStorable(name)) {
                descent.add(name, decider.decide(name, 0, comparison.factsOfAbsent(name, false)));
            }
        }
        return descent;
    }
}
