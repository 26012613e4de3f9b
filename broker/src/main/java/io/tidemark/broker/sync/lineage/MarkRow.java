package io.tidemark.broker.sync.lineage;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The format of the {@link TableMark}'s row, whose queue ids are fields. docs/internals/broker-plugin.md has the layout. */
final class MarkRow {
    // A plug-in without lineages knows only the first two.
    static final int MARK = 0;
    private static final int MERGED = 1;
    static final int BRANCH = 2;

    /** The mark when the branch was last confirmed. It is lower once a plug-in without lineages has advanced the mark. */
    private static final int BRANCH_MARK = 3;

    static final int STORE = 4;
    static final int FLAGS = 5;
    private static final int SEEN = 6;

    /** The branch for which the following fields hold. A plug-in without stamps carries them along on branches of its own. */
    private static final int STAMPS_BRANCH = 7;

    private static final int RESET_MARK = 8;
    private static final int RESET_BRANCH = 9;
    private static final int FIRST_STAMP = 16;

    private MarkRow() {}

    static long get(@Nullable Map<Integer, Long> row, int field) {
        return row == null ? 0 : Math.max(0, row.getOrDefault(field, 0L));
    }

    static TableState parse(@Nullable Map<Integer, Long> row) {
        long mark = get(row, MARK);
        boolean hasBranch = get(row, BRANCH_MARK) >= mark;
        long branch = hasBranch ? get(row, BRANCH) : Version.UNKNOWN_BRANCH;
        TableState state = new TableState(
                new Version(branch, mark),
                get(row, MERGED) > 0,
                get(row, STORE),
                get(row, SEEN),
                hasBranch ? get(row, FLAGS) : 0,
                Stamps.NONE,
                mark == 0 ? TableState.UNMASTERED : new Version(branch, mark - TableMark.LAST_STEP));
        return hasBranch && get(row, STAMPS_BRANCH) == branch && get(row, RESET_MARK) != 0
                ? state.withResets(
                        new Stamps(bucket -> get(row, FIRST_STAMP + bucket)),
                        new Version(get(row, RESET_BRANCH), get(row, RESET_MARK)))
                : state;
    }

    static Map<Integer, Long> format(TableState state) {
        Map<Integer, Long> row = new HashMap<>();
        row.put(MARK, state.version.mark);
        row.put(MERGED, state.merged ? 1L : 0L);
        row.put(BRANCH, state.version.branch);
        row.put(BRANCH_MARK, state.version.mark);
        row.put(STORE, state.store);
        row.put(FLAGS, state.flags);
        row.put(SEEN, state.appliedRevision);
        row.put(STAMPS_BRANCH, state.version.branch);
        row.put(RESET_MARK, Math.max(1, state.lastReset.mark));
        row.put(RESET_BRANCH, state.lastReset.branch);
        for (int bucket = 0; bucket < Stamps.BUCKETS; bucket++) {
            row.put(FIRST_STAMP + bucket, state.stamps.of(bucket));
        }
        return row;
    }
}
