package io.tidemark.broker.sync;

import io.tidemark.broker.wire.Claim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares a broker's log and table with the {@link Lineage} of Tidemark's offsets. Immutable.
 *
 * <p>There is no lineage if the nodes or the previous master are of a release without lineages. The length of the log and the
 * size of the mark then stand in for it, as they do in that release.
 */
final class Evidence {
    final Decision.Log log;
    final Decision.Table table;
    final Decision decision;

    /** What the broker does: the decision, or {@link Decision#KEEP} if it only observes. */
    final Decision action;
    /** The log position up to which the broker's log is known to be the log of Tidemark's offsets. */
    final long provenPosition;
    /** The lineage, without the checkpoints that the broker's log lacks. */
    final Lineage lineage;

    final TableMark.State own;

    private final Claim claim;
    private final MessageLog messages;
    private final String cluster;
    private final boolean observes;
    /** Whether Tidemark's offsets depend on POP records in another store. */
    private final boolean lacksPopRecords;

    /**
     * @param own the table's row when the broker got its role
     * @param cut the end of the log when the broker got its role
     */
    Evidence(Context context, Claim claim, TableMark.State own, long cut) {
        this.claim = claim;
        this.own = own;
        this.messages = context.log;
        this.cluster = Lineage.clusterName(context.broker.cluster());
        if (hasLineage()) {
            Lineage stored = Lineage.parse(claim.lineage);
            List<Checkpoint> proven = new ArrayList<>(stored.checkpoints);
            while (!proven.isEmpty() && !proven.get(0).isIn(context.log, cut)) {
                proven.remove(0);
            }
            lineage = stored.withCheckpoints(proven);
            provenPosition = proven.isEmpty() ? 0 : proven.get(0).position;
            boolean complete = !proven.isEmpty() && proven.size() == stored.checkpoints.size();
            log = complete ? Decision.Log.SAME : provenPosition > 0 ? Decision.Log.SHORT : Decision.Log.OTHER;
            lacksPopRecords = stored.localPopRecords && stored.store != context.store.id();
        } else {
            lineage = Lineage.EMPTY.withVersions(
                    Collections.singletonList(new Version(Version.UNKNOWN_BRANCH, claim.mark)));
            provenPosition = claim.mark == 0 ? cut : Math.min(cut, claim.logPosition);
            log = compareLengths(claim, cut);
            lacksPopRecords = context.broker.hasLocalPopRecords() && context.broker.isReplica();
        }
        boolean trusted = own.store == context.store.id() && !context.store.isOlderThan(lineage);
        table = !trusted ? Decision.Table.REPLACED : lacksPopRecords ? Decision.Table.DIVERGED : order();
        decision = Decision.of(log, table, context.mark.read().merged);
        observes = context.observes;
        action = observes ? Decision.KEEP : decision;
    }

    private static Decision.Log compareLengths(Claim claim, long cut) {
        if (claim.mark == 0) {
            return Decision.Log.UNCLAIMED;
        }
        if ((claim.logPosition == 0) != (cut == 0)) {
            return Decision.Log.OTHER;
        }
        return claim.logPosition <= cut ? Decision.Log.SAME : Decision.Log.SHORT;
    }

    private Decision.Table order() {
        int at = hasLineage() ? lineage.indexOf(own.version.branch) : own.isDetached() ? -1 : 0;
        long ahead =
                at < 0 || own.version.mark == 0 ? Long.MAX_VALUE : own.version.mark - lineage.versions.get(at).mark;
        if (ahead <= TableMark.LAST_STEP) {
            return ahead < 0 && !(own.isChangedOnSlave() && hasLineage()) ? Decision.Table.OLDER : Decision.Table.EQUAL;
        }
        if (own.isLost()) {
            return Decision.Table.LOST;
        }
        return at == 0 || own.isDetached() ? Decision.Table.NEWER : Decision.Table.DIVERGED;
    }

    boolean hasLineage() {
        return !claim.lineage.isEmpty();
    }

    /** Whether the offsets belong to a broker of the same name in another RocketMQ cluster. */
    boolean isOfOtherCluster() {
        return provenPosition == 0 && !lineage.cluster.isEmpty() && !lineage.cluster.equals(cluster);
    }

    /**
     * Returns the offset that replaces the broker's own, or null if the broker keeps its own.
     *
     * @param dependency a log position that the offset may depend on although the lineage does not say so, or 0
     */
    @Nullable
    Long offsetToTake(String row, int queueId, @Nullable Long ownOffset, long stored, long dependency) {
        if (!decision.takes(ownOffset, stored)) {
            return null;
        }
        String topic = RowNames.topic(row);
        boolean isShort = log == Decision.Log.SHORT;
        if (messages.contains(
                topic, queueId, stored, isShort ? provenPosition : Math.max(provenPosition, dependency))) {
            return stored;
        }
        // On a complete log, an offset beyond its queue belongs to a topic that has been deleted and created again.
        return isShort && ownOffset == null ? messages.clamp(topic, queueId, stored, provenPosition) : null;
    }

    /** Returns Tidemark's delay offsets as far as they are proven. They only move forward, so the higher one is later. */
    DelayOffsets delaysToTake() {
        Map<Integer, Long> taken = new HashMap<>();
        // A table that is ahead on Tidemark's own branch was saved just before a crash. The delay file is still older.
        boolean justSaved = table == Decision.Table.NEWER && lineage.indexOf(own.version.branch) == 0;
        if (log == Decision.Log.SAME && (decision != Decision.KEEP || justSaved)) {
            lineage.delays.byLevel.forEach((level, offset) -> {
                if (messages.contains(DelayLevels.TOPIC, level - 1, offset, provenPosition)) {
                    taken.put(level, messages.resumeAt(DelayLevels.TOPIC, level - 1, offset, provenPosition));
                }
            });
        }
        return new DelayOffsets(taken);
    }

    /** Whether the table has the mark of Tidemark's offsets themselves, so that a higher offset in it is later progress. */
    boolean isTiedWithLatest() {
        return table == Decision.Table.EQUAL && !own.isChangedOnSlave() && lineage.indexOf(own.version.branch) <= 0;
    }

    /** Whether the table precedes one of the resets that Tidemark holds, as far as that can be shown. */
    boolean lacksSomeReset() {
        boolean descends =
                table == Decision.Table.OLDER || table == Decision.Table.EQUAL || table == Decision.Table.LOST;
        if (log == Decision.Log.UNCLAIMED) {
            return decision == Decision.FILL;
        }
        return descends && (!hasLineage() || own.seen < lineage.seen);
    }

    /**
     * Whether the broker follows the resets and deletes that Tidemark holds. They must be meant for this log and table. A
     * replaced table may be months later than they are, as after a run without the plug-in.
     */
    boolean acceptsChanges() {
        if (table == Decision.Table.REPLACED && log != Decision.Log.UNCLAIMED) {
            return false;
        }
        return !observes && log != Decision.Log.OTHER && (table != Decision.Table.DIVERGED || lacksPopRecords);
    }

    /**
     * Returns the versions that the merged table descends from, newest first.
     *
     * @param latest the table's version just before the merge
     * @param overruled see {@link Merge#hasOverruled}
     */
    List<Version> ancestors(Version latest, boolean overruled) {
        List<Version> ancestors = new ArrayList<>();
        if (table == Decision.Table.REPLACED || log == Decision.Log.SHORT || log == Decision.Log.OTHER) {
            return ancestors;
        }
        boolean branched = latest.branch != own.version.branch;
        if (branched) {
            ancestors.add(latest);
        }
        if (action != Decision.KEEP && log == Decision.Log.SAME && !overruled) {
            ancestors.addAll(lineage.versions);
        } else if (own.version.mark != 0) {
            ancestors.add(branched ? own.version : latest);
            int at = lineage.indexOf(own.version.branch);
            if (at >= 0) {
                ancestors.addAll(lineage.versions.subList(at + 1, lineage.versions.size()));
            }
        }
        return ancestors;
    }

    /** Returns why the broker declines offsets that Tidemark has, or null if it has overtaken them or only observes. */
    @Nullable
    Notice objection() {
        if (observes) {
            return null;
        }
        if (log == Decision.Log.OTHER) {
            return Notice.OTHER_LOG;
        }
        if (log == Decision.Log.SHORT) {
            return Notice.SHORT_LOG;
        }
        // While Tidemark hangs, the plug-in is slow to record saves. Such a table is untrusted, but plainly later.
        boolean isAhead = order() == Decision.Table.NEWER && (table == Decision.Table.NEWER || !own.isDetached());
        if (log == Decision.Log.UNCLAIMED || decision != Decision.KEEP || isAhead) {
            return null;
        }
        return table == Decision.Table.REPLACED
                ? Notice.REPLACED_FILE
                : lacksPopRecords ? Notice.POP_RECORDS : Notice.DIVERGED;
    }

    @Override
    public String toString() {
        return "log=" + log + " table=" + table + " decision=" + decision + " lineage=" + hasLineage();
    }
}
