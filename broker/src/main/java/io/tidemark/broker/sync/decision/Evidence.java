package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.StoreRecord;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.Claim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares a broker's log and table with the {@link Lineage} of Tidemark's offsets, for a {@link Decision}. Immutable. */
public final class Evidence {
    public final Decision.Log log;
    public final Decision.Table table;

    /** The decision for the rows whose stamps differ. */
    public final Decision decision;

    /** The log position up to which the broker's log is known to be the log of Tidemark's offsets. */
    public final long provenPosition;

    /** The lineage, without the checkpoints that the broker's log lacks. */
    public final Lineage lineage;

    public final TableState own;
    public final Claim claim;
    private final MessageLog messages;
    private final String cluster;
    private final boolean merged;
    private final boolean lacksPopRecords;

    /** How the table would relate to Tidemark's offsets if it were trusted. */
    private final Decision.Table order;

    /** How the resets of the rows compare whose stamps differ. */
    private final Decision.Resets otherResets;

    /**
     * @param own the table's row when the broker got its role
     * @param cut the end of the log at that time
     */
    public Evidence(Broker broker, StoreRecord store, Claim claim, TableState own, boolean merged, long cut) {
        this.claim = claim;
        this.own = own;
        this.merged = merged;
        this.messages = broker.log();
        this.cluster = Lineage.clusterName(broker.cluster());
        boolean included;
        if (hasLineage()) {
            Lineage stored = Lineage.parse(claim.lineage);
            List<Checkpoint> proven = new ArrayList<>(stored.checkpoints);
            while (!proven.isEmpty() && !proven.get(0).isIn(messages, cut)) {
                proven.remove(0);
            }
            lineage = stored.withCheckpoints(proven);
            provenPosition = proven.isEmpty() ? 0 : proven.get(0).position;
            boolean complete = !proven.isEmpty() && proven.size() == stored.checkpoints.size();
            log = complete ? Decision.Log.SAME : provenPosition > 0 ? Decision.Log.SHORT : Decision.Log.OTHER;
            lacksPopRecords = stored.localPopRecords && stored.store != store.id();
            order = order(own, lineage);
            included = lineage.markOn(own.lastReset.branch) >= Math.max(1, own.lastReset.mark)
                    || (order == Decision.Table.OLDER && !own.hasUnmasteredReset());
        } else {
            lineage = WithoutLineage.lineage(claim);
            provenPosition = WithoutLineage.provenPosition(claim, cut);
            log = WithoutLineage.log(claim, cut);
            lacksPopRecords = broker.hasLocalPopRecords() && broker.isReplica();
            order = WithoutLineage.order(claim, own);
            included = order == Decision.Table.OLDER || order == Decision.Table.EQUAL;
        }
        boolean trusted = own.store == store.id() && !store.isOlderThan(lineage);
        table = !trusted ? Decision.Table.REPLACED : lacksPopRecords ? Decision.Table.LACKS_POP_RECORDS : order;
        otherResets = included ? Decision.Resets.INCLUDED : Decision.Resets.UNKNOWN;
        decision = Decision.of(log, table, otherResets, merged);
    }

    private static Decision.Table order(TableState own, Lineage lineage) {
        int at = lineage.indexOf(own.version.branch);
        long ahead = own.version.mark - lineage.markOn(own.version.branch);
        if (at >= 0 && own.version.mark != 0 && ahead <= TableMark.LAST_STEP) {
            return ahead < 0 && !own.has(TableState.CHANGED_ON_SLAVE) ? Decision.Table.OLDER : Decision.Table.EQUAL;
        }
        if (own.has(TableState.LOST)) {
            return Decision.Table.LOST;
        }
        return at == 0 || own.has(TableState.DETACHED) ? Decision.Table.NEWER : Decision.Table.DIVERGED;
    }

    public boolean hasLineage() {
        return !claim.lineage.isEmpty();
    }

    public boolean isTrusted() {
        return table != Decision.Table.REPLACED;
    }

    /** Whether the offsets belong to a broker of the same name in another RocketMQ cluster. */
    public boolean isOfOtherCluster() {
        return provenPosition == 0 && !lineage.cluster.isEmpty() && !lineage.cluster.equals(cluster);
    }

    public Decision.Resets resets(String row) {
        int bucket = Stamps.bucket(row);
        if (own.stamps.agree(lineage.stamps, bucket)) {
            return Decision.Resets.SAME;
        }
        return own.has(TableState.resetFlag(bucket)) && order != Decision.Table.OLDER
                ? Decision.Resets.UNKNOWN
                : otherResets;
    }

    public Decision decide(String row) {
        return Decision.of(log, table, resets(row), merged);
    }

    public Decision decide(String row, Decision.Seen seen) {
        return lacksPopRecords ? decide(row) : Decision.of(log, table, resets(row), merged, seen);
    }

    /** Whether the broker has all that Tidemark's offsets depend on. */
    public boolean isComplete() {
        return log == Decision.Log.SAME && !lacksPopRecords;
    }

    public boolean acceptsChanges(String row) {
        return Decision.acceptsChanges(
                log, own.has(TableState.WAS_REPLACED) ? Decision.Table.REPLACED : table, resets(row));
    }

    /**
     * Returns Tidemark's offset as far as this log proves it, or null.
     *
     * @param dependency a log position that the offset may depend on although the lineage does not say so, or 0
     */
    public @Nullable Long provenOffset(String row, int queueId, long stored, long dependency) {
        Invariant.PROVEN_LOG.check(log != Decision.Log.OTHER);
        String topic = RowNames.topic(row);
        boolean isShort = log == Decision.Log.SHORT;
        // A queue that was empty at the checkpoint may belong to a topic that has been created again since.
        boolean mayExtend =
                !isShort && dependency > provenPosition && messages.contains(topic, queueId, 1, provenPosition);
        if (messages.contains(topic, queueId, stored, mayExtend ? dependency : provenPosition)) {
            return stored;
        }
        // On a complete log, an offset beyond its queue belongs to a topic that has been deleted and created again.
        return isShort ? messages.clamp(topic, queueId, stored, provenPosition) : null;
    }

    /** Returns Tidemark's delay offsets as far as they are proven. Only a replaced file moves them back, so the higher one is later. */
    public DelayOffsets delaysToTake() {
        Map<Integer, Long> taken = new HashMap<>();
        if (log == Decision.Log.SAME && isTrusted()) {
            lineage.delays.byLevel.forEach((level, offset) -> {
                if (messages.contains(DelayLevels.TOPIC, level - 1, offset, provenPosition)) {
                    taken.put(level, messages.resumeAt(DelayLevels.TOPIC, level - 1, offset, provenPosition));
                }
            });
        }
        return new DelayOffsets(taken);
    }

    /** Whether the table's version is that of Tidemark's offsets, or a later one of their branch. */
    public boolean isUpToDate() {
        boolean sameBranch = !hasLineage() || lineage.indexOf(own.version.branch) == 0;
        return sameBranch
                && (order == Decision.Table.NEWER
                        || (table == Decision.Table.EQUAL && own.version.mark >= lineage.latest().mark));
    }

    /** Whether a row may precede the reset that Tidemark holds for it, as far as that can be shown. */
    public boolean mayLackReset(String row) {
        if (log == Decision.Log.UNCLAIMED) {
            return decision == Decision.FILL;
        }
        boolean precedes = resets(row) == Decision.Resets.INCLUDED
                || (table == Decision.Table.LOST && resets(row) != Decision.Resets.SAME);
        return precedes && (!hasLineage() || own.seen < lineage.seen);
    }

    /**
     * Returns the versions that the merged table descends from, newest first.
     *
     * @param latest the table's version just before the merge
     * @param includesStored whether the merged table includes all of Tidemark's offsets
     */
    public List<Version> ancestors(Version latest, boolean includesStored) {
        List<Version> ancestors = new ArrayList<>();
        if (!isTrusted() || log == Decision.Log.SHORT || log == Decision.Log.OTHER) {
            return ancestors;
        }
        List<Version> candidates = new ArrayList<>(Arrays.asList(latest, own.version));
        int at = lineage.indexOf(own.version.branch);
        if (includesStored && log == Decision.Log.SAME) {
            candidates.removeIf(version -> version.mark <= lineage.markOn(version.branch));
            candidates.addAll(lineage.versions);
        } else if (at >= 0) {
            candidates.addAll(lineage.versions.subList(at + 1, lineage.versions.size()));
        }
        Set<Long> branches = new HashSet<>();
        candidates.stream()
                .filter(version -> version.mark != 0 && branches.add(version.branch))
                .forEach(ancestors::add);
        return ancestors;
    }

    /** Returns why the broker declines offsets that Tidemark has, if it does. */
    public Notice objection() {
        if (log != Decision.Log.SAME) {
            return log == Decision.Log.SHORT ? Notice.SHORT_LOG : Notice.OTHER_LOG;
        }
        return !isTrusted()
                ? Notice.REPLACED_FILE
                : table == Decision.Table.LACKS_POP_RECORDS ? Notice.POP_RECORDS : Notice.DIVERGED;
    }

    @Override
    public String toString() {
        return "log=" + log + " table=" + table + " decision=" + decision + " lineage=" + hasLineage();
    }
}
