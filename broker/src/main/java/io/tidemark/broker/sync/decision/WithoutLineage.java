package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.wire.Claim;
import java.util.Collections;

/**
 * The rules of release 0.2.0, which apply if the nodes or the previous master keep no {@link Lineage}. The length of the log and the
 * size of the mark stand in for it.
 */
final class WithoutLineage {
    private WithoutLineage() {}

    static Relation relate(Claim claim, TableState own, Broker broker, long logEnd) {
        Relation relation = new Relation();
        relation.lineage = Lineage.EMPTY.with(
                Collections.emptyList(), Collections.singletonList(new Version(Version.UNKNOWN_BRANCH, claim.mark)));
        relation.provenPosition = claim.mark == 0 ? logEnd : Math.min(logEnd, claim.logPosition);
        relation.log = log(claim, logEnd);
        relation.lacksPopRecords = broker.hasLocalPopRecords() && broker.isReplica();
        relation.order = order(claim, own);
        relation.includesResets = relation.order == Evidence.Table.OLDER || relation.order == Evidence.Table.EQUAL;
        relation.isOnLatestBranch = true;
        // Without revisions, any table may lack one unless it is newer.
        relation.lacksRevision = relation.log != Evidence.Log.UNCLAIMED && relation.order != Evidence.Table.NEWER;
        return relation;
    }

    private static Evidence.Log log(Claim claim, long logEnd) {
        if (claim.mark == 0) {
            return Evidence.Log.UNCLAIMED;
        }
        if ((claim.logPosition == 0) != (logEnd == 0)) {
            return Evidence.Log.OTHER;
        }
        return claim.logPosition <= logEnd ? Evidence.Log.SAME : Evidence.Log.SHORT;
    }

    private static Evidence.Table order(Claim claim, TableState own) {
        long ahead = own.version.mark - claim.mark;
        if (own.has(TableState.DETACHED) || own.version.mark == 0 || ahead > TableMark.LAST_STEP) {
            return own.has(TableState.LOST) ? Evidence.Table.LOST : Evidence.Table.NEWER;
        }
        return ahead < 0 ? Evidence.Table.OLDER : Evidence.Table.EQUAL;
    }
}
