package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.MessageLog;
import java.util.ArrayList;
import java.util.List;

/**
 * How a broker's log and table relate to what a master has written to Tidemark. Only its two factories assign the fields: {@link #of}
 * and, for the data of older releases, {@link WithoutLineage}.
 */
final class Relation {
    /** The lineage, without the checkpoints that the broker's log lacks. */
    Lineage lineage = Lineage.EMPTY;

    long provenPosition;
    Evidence.Log log = Evidence.Log.OTHER;
    boolean lacksPopRecords;

    /** How the table would relate to Tidemark's offsets if it were trusted. */
    Evidence.Table order = Evidence.Table.DIVERGED;

    /** Whether Tidemark has the table's resets, except those that its flags name. */
    boolean includesResets;

    boolean isOnLatestBranch;

    /** Whether a master may have received a reset from Tidemark that the table lacks. */
    boolean lacksRevision;

    static Relation of(Lineage stored, TableState own, MessageLog messages, long logEnd, long store) {
        Relation relation = new Relation();
        List<Checkpoint> proven = new ArrayList<>(stored.checkpoints);
        while (!proven.isEmpty() && !proven.get(0).isIn(messages, logEnd)) {
            proven.remove(0);
        }
        relation.lineage = stored.with(proven, stored.versions);
        relation.provenPosition = proven.isEmpty() ? 0 : proven.get(0).position;
        if (!proven.isEmpty() && proven.size() == stored.checkpoints.size()) {
            relation.log = Evidence.Log.SAME;
        } else if (relation.provenPosition > 0) {
            relation.log = Evidence.Log.SHORT;
        }
        relation.lacksPopRecords = stored.localPopRecords && stored.store != store;
        relation.order = order(own, stored);
        relation.includesResets = stored.markOn(own.lastReset.branch) >= Math.max(1, own.lastReset.mark)
                || (relation.order == Evidence.Table.OLDER && !own.hasUnmasteredReset());
        relation.isOnLatestBranch = stored.indexOf(own.version.branch) == 0;
        relation.lacksRevision = own.appliedRevision < stored.appliedRevision;
        return relation;
    }

    private static Evidence.Table order(TableState own, Lineage lineage) {
        int at = lineage.indexOf(own.version.branch);
        long ahead = own.version.mark - lineage.markOn(own.version.branch);
        if (at >= 0 && own.version.mark != 0 && ahead <= TableMark.LAST_STEP) {
            return ahead < 0 && !own.has(TableState.CHANGED_ON_SLAVE) ? Evidence.Table.OLDER : Evidence.Table.EQUAL;
        }
        if (own.has(TableState.LOST)) {
            return Evidence.Table.LOST;
        }
        return at == 0 || own.has(TableState.DETACHED) ? Evidence.Table.NEWER : Evidence.Table.DIVERGED;
    }
}
