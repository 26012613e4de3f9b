package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One state of Tidemark's offsets that a broker has read without the claim. Not thread-safe. */
public final class StoredState {
    public final Claim claim;
    public final Lineage lineage;

    /** A revision that the state includes. */
    public final long revision;

    /** All rows, by name. */
    public final Map<String, Row> rows;

    /** Takes a later offset into the broker's table. */
    public interface Taker {
        /** Returns false if the broker keeps its own offset. */
        boolean take(String row, int queueId, long offset);
    }

    public StoredState(Claim claim, long revision, Map<String, Row> rows) {
        this(claim, Lineage.parse(claim.lineage), revision, rows);
    }

    private StoredState(Claim claim, Lineage lineage, long revision, Map<String, Row> rows) {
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
    public static @Nullable StoredState read(Tidemark tidemark, Claim before) throws IOException {
        Map<String, Row> rows = StoredOffsets.list(tidemark);
        Claim after = tidemark.describeClaim();
        Lineage first = Lineage.parse(before.lineage);
        Lineage last = Lineage.parse(after.lineage);
        boolean onlyProgress = before.token == after.token
                && first.latest().branch == last.latest().branch
                && first.stamps.equals(last.stamps);
        // The rows are only known to include the earlier mark.
        return onlyProgress
                ? new StoredState(
                        after.with(last.withVersions(first.versions).format(), after.logPosition), after.token, rows)
                : null;
    }

    /**
     * Compares all of a table with this state, and offers each later offset and each delete. A held reset is left to the merge, which
     * alone can release it.
     *
     * @param deleter deletes a row and returns true, or returns false
     */
    public void compare(Comparison comparison, TableCopy table, Taker taker, Predicate<String> deleter) {
        for (Row row : rows.values()) {
            if (table.hasAll(row)) {
                continue;
            }
            for (int i = 0; i < row.size(); i++) {
                Difference difference = comparison.compare(
                        row.key(), row.queueId(i), table.get(row.key(), row.queueId(i)), row.offset(i), row.held(i));
                if (row.held(i)) {
                    comparison.kept(row.key(), difference.isTaken() ? Difference.RESET : difference);
                } else if (!difference.isTaken() || !taker.take(row.key(), row.queueId(i), row.offset(i))) {
                    comparison.kept(row.key(), difference);
                }
            }
        }
        for (String name : table.names()) {
            if (!rows.containsKey(name) && RowNames.isStorable(name)) {
                Difference difference = comparison.compareAbsent(name, false);
                if (!difference.isTaken() || !deleter.test(name)) {
                    comparison.kept(name, difference);
                }
            }
        }
    }
}
