package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.term.Context;

/** Counts what a {@link Merge} could not do as expected, and raises the notices for it. Not thread-safe. */
public final class MergeReport {
    /** The number of positions that may move back without a notice, unless they are most of the table. */
    private static final int REWOUND_MAX = 100;

    /** The positions for which Tidemark has an offset that may be later, and that the broker has not taken. */
    public int declined;

    public int rewound;
    public int droppedChanges;

    /** The positions for which Tidemark had a later offset than the broker. */
    public int outdated;
    /** Whether a notice says why the broker keeps its own offsets. */
    boolean objected;

    /** @param hasTakenState whether the table has an earlier state, so that a short log alone does no harm */
    void raise(Context context, Evidence evidence, int storedPositions, boolean hasTakenState) {
        String positions = " positions=" + storedPositions;
        // A broker with another log and no offsets does not write, so the changes stay in Tidemark.
        if (droppedChanges > 0 && (evidence.log != Decision.Log.OTHER || context.hasOffsets())) {
            context.notices.raise(Notice.DROPPED_CHANGES, "changes=" + droppedChanges);
        }
        if (rewound > REWOUND_MAX || (rewound > 1 && 2 * rewound > storedPositions)) {
            context.notices.raise(Notice.REWOUND, "rewound=" + rewound + positions);
        }
        boolean wrongLog = evidence.log == Decision.Log.OTHER || (evidence.log == Decision.Log.SHORT && !hasTakenState);
        objected = !context.observes && (declined > 0 || (wrongLog && storedPositions > 0));
        if (objected) {
            context.notices.raise(
                    evidence.objection(), "declined=" + declined + positions + " address=" + context.broker.address());
        }
    }
}
