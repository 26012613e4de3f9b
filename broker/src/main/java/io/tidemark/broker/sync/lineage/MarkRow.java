package io.tidemark.broker.sync.lineage;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The format of the {@link TableMark}'s row, whose queue ids are fields. */
final class MarkRow {
    /*
     * The row TIDEMARK_MARK@CID_RMQ_SYS_TIDEMARK uses its queue ids as fields, and is replaced as a whole. A row that an older jar has
     * stored has only the fields 0 and 1, or 0 to 6.
     *
     * - 0, 1: the mark; 1 once the table has been merged
     * - 2, 3: the branch; a copy of the mark, without which the branch is unknown
     * - 4: the store id
     * - 5: flags: 1, started without offsets; 2, branched without a merge; 4, changed on a slave; 8, stopped or saved; 16, branched while
     *   untrusted; bit 16 + N, bucket N has an unsent reset
     * - 6: seen
     * - 7: a copy of the branch, without which the following fields are unknown
     * - 8, 9: the mark and branch of the earliest version that includes all of the table's other resets
     * - 16 to 47: the stamps
     */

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
