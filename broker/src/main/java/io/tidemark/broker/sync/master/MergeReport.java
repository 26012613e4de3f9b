package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Difference;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.Facts;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.term.OwnStore;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the results of a {@link Merge}, and raises the notices for those that an operator must learn of. Not thread-safe. */
final class MergeReport {
    /** The number of positions that may move back without a notice, unless they are most of the table. */
    private static final int REWOUND_MAX = 100;

    /** The positions for which Tidemark has an offset that may be later, and that the broker has not taken. */
    int declined;

    /** The positions at which the broker takes only a part of a slave's commit, because the logs may differ after it. */
    int unproven;

    int rewound;

    /** The rows with a change made in Tidemark that the broker has not applied. */
    final SortedSet<String> dropped = new TreeSet<>();

    /** The positions for which Tidemark had a later offset than the broker. */
    int outdated;
    /** The notice that says why the broker has not taken all of Tidemark's offsets, if there is one. */
    @Nullable
    Notice objection;

    /** Whether the merged table has each of Tidemark's offsets or a later one, so that it descends from them. */
    boolean includesStored = true;

    private final Evidence evidence;

    MergeReport(Evidence evidence) {
        this.evidence = evidence;
    }

    /**
     * @param before the broker's offset when it became master
     * @param stored Tidemark's offset, but at most the end of a short log's queue
     * @param hasLater whether the broker's offset is at or after Tidemark's, if no reset lies between them
     */
    void add(Decision decision, @Nullable Long before, @Nullable Long own, long stored, boolean hasLater) {
        Difference difference = decision.difference;
        boolean isProven = difference.isLater() && !decision.facts.has(Fact.UNPROVEN);
        outdated += isProven || (difference.isLater() && decision.facts.has(Fact.MOVED)) ? 1 : 0;
        countRewind(decision, own);
        if (!decision.isTaken()) {
            includesStored &= hasLater && difference != Difference.DOUBT && difference != Difference.RESET;
            declined += !isProven && isDeclined(decision, before, stored) ? 1 : 0;
        }
    }

    /** Whether an operator must learn that the broker keeps its own offset. */
    private boolean isDeclined(Decision decision, @Nullable Long own, long stored) {
        if (evidence.log == Evidence.Log.UNCLAIMED) {
            return own == null;
        }
        if (stored == (own == null ? 0 : own)) {
            return false;
        }
        boolean isBehind = own == null || own < stored;
        if (evidence.log == Evidence.Log.SHORT) {
            return isBehind || decision.difference == Difference.DOUBT;
        }
        boolean mayBeLater = isBehind && (decision.facts.has(Fact.UNSEEN) || !evidence.isTrusted());
        return decision.difference == Difference.DOUBT && (mayBeLater || !decision.facts.has(Fact.UP_TO_DATE));
    }

    /** A row that Tidemark lacks may predate a delete, unless the table began empty. */
    void addAbsent(Decision decision) {
        includesStored &=
                decision.isTaken() || decision.difference == Difference.AHEAD || decision.facts.has(Fact.BLANK);
    }

    /** @param wasOverwritten whether a consumer that had missed the reset has replaced it in the broker's table */
    void addReset(String row, Decision decision, @Nullable Long own, boolean wasOverwritten) {
        Facts facts = decision.facts;
        countRewind(decision, own);
        if (!decision.isTaken()) {
            boolean followed = facts.has(Fact.SERVED)
                    || facts.has(Fact.SAME_STAMP)
                    || evidence.own.appliedRevision >= evidence.lineage.appliedRevision;
            includesStored &= followed;
            // Without a claim, Tidemark has not recorded whether any master saw the reset.
            // A retry has applied or reported all resets but those that it cannot recognize.
            boolean mayBeLost = facts.has(Fact.RETRY)
                    ? facts.has(Fact.OVERFLOWED) || facts.has(Fact.UNPROVEN)
                    : evidence.claim.mark == 0 || !followed || wasOverwritten;
            if (mayBeLost && !facts.has(Fact.UNSEEN)) {
                dropped.add(row);
            }
        }
    }

    private void countRewind(Decision decision, @Nullable Long own) {
        Long taken = decision.offset();
        rewound += taken != null && own != null && own > taken ? 1 : 0;
    }

    /** @param hasTakenState whether the table has an earlier state, so that a short log alone does no harm */
    void raise(OwnStore store, Notices notices, int storedPositions, boolean hasTakenState) {
        String positions = " positions=" + storedPositions;
        // A broker with another log and no offsets does not write, so the changes stay in Tidemark.
        if (evidence.log != Evidence.Log.OTHER || store.hasOffsets()) {
            notices.raiseFor(Notice.DROPPED_CHANGES, dropped);
        }
        if (rewound > REWOUND_MAX || (rewound > 1 && 2 * rewound > storedPositions)) {
            notices.raise(Notice.REWOUND, "rewound=" + rewound + positions);
        }
        boolean wrongLog = evidence.log == Evidence.Log.OTHER || (evidence.log == Evidence.Log.SHORT && !hasTakenState);
        boolean keepsOwn = declined > 0 || !evidence.uncopied.isEmpty() || (wrongLog && storedPositions > 0);
        declined += unproven;
        if (!evidence.facts.has(Fact.OBSERVER) && (keepsOwn || unproven > 0)) {
            objection = keepsOwn ? evidence.objection() : Notice.SHORT_LOG;
            String row = evidence.uncopied.isEmpty() ? "" : " firstRow=" + Collections.min(evidence.uncopied);
            notices.raise(objection, "declined=" + declined + positions + " address=" + store.broker.address() + row);
        }
    }
}
