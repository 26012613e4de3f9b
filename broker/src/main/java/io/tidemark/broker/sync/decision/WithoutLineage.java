package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.wire.Claim;
import java.util.Collections;

/**
 * The rules of release 0.2.0, which apply if the nodes or the previous master keep no {@link Lineage}. The length of the log and the
 * size of the mark stand in for it.
 */
final class WithoutLineage {
    private WithoutLineage() {}

    static Lineage lineage(Claim claim) {
        return Lineage.EMPTY.withVersions(Collections.singletonList(new Version(Version.UNKNOWN_BRANCH, claim.mark)));
    }

    static long provenPosition(Claim claim, long cut) {
        return claim.mark == 0 ? cut : Math.min(cut, claim.logPosition);
    }

    static Decision.Log log(Claim claim, long cut) {
        if (claim.mark == 0) {
            return Decision.Log.UNCLAIMED;
        }
        if ((claim.logPosition == 0) != (cut == 0)) {
            return Decision.Log.OTHER;
        }
        return claim.logPosition <= cut ? Decision.Log.SAME : Decision.Log.SHORT;
    }

    static Decision.Table order(Claim claim, TableState own) {
        long ahead = own.version.mark - claim.mark;
        if (own.has(TableState.DETACHED) || own.version.mark == 0 || ahead > TableMark.LAST_STEP) {
            return own.has(TableState.LOST) ? Decision.Table.LOST : Decision.Table.NEWER;
        }
        return ahead < 0 ? Decision.Table.OLDER : Decision.Table.EQUAL;
    }
}
