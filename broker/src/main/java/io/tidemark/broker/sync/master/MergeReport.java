package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.term.Context;
import org.jspecify.annotations.Nullable;

/** Counts what a {@link Merge} could not do as expected, and raises the notices for it. Not thread-safe. */
public final class MergeReport {
    /** The number of positions that may move back without a notice, unless they are most of the table. */
    private static final int REWOUND_MAX = 100;

    /** The positions for which Tidemark has an offset that may be later, and that the broker has not taken. */
    public int declined;

    /** The positions at which the broker takes only a part of a slave's commit, because the logs may differ after it. */
    int unproven;

    public int rewound;
    public int droppedChanges;

    /** The positions for which Tidemark had a later offset than the broker. */
    public int outdated;
    /** The notice that says why the broker has not taken all of Tidemark's offsets, if there is one. */
    @Nullable
    Notice objection;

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
        boolean keepsOwn = declined > 0 || (wrongLog && storedPositions > 0);
        declined += unproven;
        if (!context.observes && (keepsOwn || unproven > 0)) {
            objection = keepsOwn ? evidence.objection() : Notice.SHORT_LOG;
            context.notices.raise(
                    objection, "declined=" + declined + positions + " address=" + context.broker.address());
        }
    }
}
