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
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares a broker's log and table with the {@link Lineage} of Tidemark's offsets, and yields their {@link Facts}. Immutable. */
public final class Evidence {
    /** How the broker's log relates to the log that Tidemark's offsets refer to. */
    public enum Log {
        /** No broker has written Tidemark's offsets. They come from an import or from the consumer plug-in. */
        UNCLAIMED,
        /** The log has every message that the offsets depend on. */
        SAME,
        /** The logs have a common beginning, but this log lacks messages that the offsets depend on. */
        SHORT,
        OTHER,
        /** The nodes or the last master keep no lineage, so nothing proves the log. */
        UNKNOWN
    }

    /** How the broker's table relates to Tidemark's offsets. */
    public enum Table {
        /** Tidemark's offsets descend from the table. */
        OLDER,
        /** Both have the same mark, so they differ at most by the last second of progress. */
        EQUAL,
        /** The broker started without any offsets. */
        LOST,
        /** The table has changed since Tidemark last had it. */
        NEWER,
        /** Tidemark's offsets do not descend from the table, nor is the table known to descend from them. */
        DIVERGED,
        /** Tidemark's offsets depend on POP records that only another store has. */
        LACKS_POP_RECORDS,
        /** The table was put back, edited, or written by a broker without the plug-in. */
        REPLACED
    }

    public final Log log;
    public final Table table;

    /** The log position up to which the broker's log is known to be the log of Tidemark's offsets; its end if there is no lineage. */
    public final long provenPosition;

    /** The lineage, without the checkpoints that the broker's log lacks. */
    public final Lineage lineage;

    public final TableState own;
    public final MasterClaim claim;

    /** The facts of a row whose stamp differs from Tidemark's. */
    public final Facts facts;

    /** The rows whose progress depends on a topic, group or consume mode that the broker lacks. */
    public final Set<String> uncopied;

    /** How the table would relate to Tidemark's offsets if it were trusted. */
    private final Table order;

    private final boolean isSuccessor;
    private final boolean lacksPopRecords;
    private final MessageLog messages;
    private final String cluster;

    /**
     * @param own the table's row when the broker got its role
     * @param logEnd the end of the log at that time
     * @param rows those whose offsets a master may take
     */
    public Evidence(
            Broker broker,
            StoreRecord store,
            MasterClaim claim,
            TableState own,
            boolean merged,
            long logEnd,
            Mode mode,
            Collection<Row> rows) {
        this.claim = claim;
        this.own = own;
        this.messages = broker.log();
        this.cluster = Lineage.clusterName(broker.cluster());
        Lineage stored = Lineage.parse(claim.lineage);
        List<Checkpoint> proven = new ArrayList<>(stored.checkpoints);
        while (!proven.isEmpty() && !proven.get(0).isIn(messages, logEnd)) {
            proven.remove(0);
        }
        lineage = stored.with(proven, stored.versions);
        if (claim.lineage.isEmpty()) {
            provenPosition = logEnd;
            log = claim.mark == 0 ? Log.UNCLAIMED : logEnd == 0 && claim.logPosition > 0 ? Log.OTHER : Log.UNKNOWN;
        } else {
            provenPosition = proven.isEmpty() ? 0 : proven.get(0).position;
            boolean hasAll = !proven.isEmpty() && proven.size() == stored.checkpoints.size();
            log = hasAll ? Log.SAME : provenPosition > 0 ? Log.SHORT : Log.OTHER;
        }
        lacksPopRecords = stored.localPopRecords && stored.store != store.id();
        order = order();
        isSuccessor = log == Log.SAME && lineage.store != store.id();
        uncopied = isSuccessor ? broker.catalog().uncopied(rows, lineage.popModes) : Collections.emptySet();
        boolean trusted = own.store == store.id() && !store.isOlderThan(lineage);
        table = !trusted ? Table.REPLACED : lacksPopRecords ? Table.LACKS_POP_RECORDS : order;
        boolean isNew = order == Table.NEWER || (table == Table.EQUAL && own.version.mark >= lineage.latest().mark);
        boolean includesResets = lineage.markOn(own.lastReset.branch) >= Math.max(1, own.lastReset.mark)
                || (order == Table.OLDER && !own.hasUnmasteredReset());
        facts = Facts.NONE
                .with(Fact.UNCLAIMED, log == Log.UNCLAIMED)
                .with(Fact.SAME_LOG, log == Log.SAME)
                .with(Fact.OTHER_LOG, log == Log.OTHER)
                .with(Fact.USABLE, trusted && !lacksPopRecords)
                .with(Fact.MERGED, merged)
                .with(Fact.ANCESTOR, table == Table.OLDER)
                .with(Fact.BLANK, table == Table.LOST)
                .with(Fact.UP_TO_DATE, isNew && (log == Log.UNCLAIMED || lineage.indexOf(own.version.branch) == 0))
                .with(Fact.LACKS_REVISION, lacksRevision(own.hasUnmasteredReset()))
                .with(Fact.OBSERVER, mode == Mode.OBSERVE)
                .with(Fact.RESETS_INCLUDED, includesResets);
    }

    private Table order() {
        int at = lineage.indexOf(own.version.branch);
        long ahead = own.version.mark - lineage.markOn(own.version.branch);
        if (at >= 0 && own.version.mark != 0 && ahead <= TableMark.LAST_STEP) {
            return ahead < 0 && !own.has(TableState.CHANGED_ON_SLAVE) ? Table.OLDER : Table.EQUAL;
        }
        if (own.has(TableState.LOST)) {
            return Table.LOST;
        }
        return at == 0 || claim.lineage.isEmpty() || own.has(TableState.DETACHED) ? Table.NEWER : Table.DIVERGED;
    }

    public Facts facts(String row) {
        int bucket = Stamps.bucket(row);
        if (own.stamps.agree(lineage.stamps, bucket)) {
            return facts.with(Fact.SAME_STAMP, true).with(Fact.RESETS_INCLUDED, true);
        }

        return hasUnsentReset(bucket)
                ? facts.with(Fact.RESETS_INCLUDED, false).with(Fact.LACKS_REVISION, lacksRevision(true))
                : facts;
    }

    /** A reset that the broker has not sent may be later than any of Tidemark's, unless the table began without offsets. */
    private boolean lacksRevision(boolean hasOwnReset) {
        // Without a lineage, a table whose mark is no higher cannot descend from Tidemark's offsets.
        boolean lacks = log == Log.UNKNOWN
                ? own.version.mark <= claim.mark + TableMark.LAST_STEP
                : own.appliedRevision < lineage.appliedRevision;
        return lacks && (!hasOwnReset || table == Table.LOST);
    }

    /** Whether a master has reset one of the bucket's rows, and Tidemark's offsets do not include that. */
    boolean hasUnsentReset(int bucket) {
        return own.has(TableState.resetFlag(bucket))
                && order != Table.OLDER
                && !own.stamps.agree(lineage.stamps, bucket);
    }

    /** Whether an offset follows a message of this log that another store's master may have lacked. That master would lower it unasked. */
    boolean isPastCheckpoint(String row, int queueId, long offset) {
        String topic = RowNames.topic(row);
        return isSuccessor
                && messages.clamp(topic, queueId, offset, provenPosition) < offset
                && messages.contains(topic, queueId, offset, Long.MAX_VALUE);
    }

    /** Decides a lower offset in a row whose stamp differs. The broker takes that only if it takes all offsets. */
    public Decision onLower() {
        return Decision.of(facts.withOffsets(1L, 0L));
    }

    /** Decides a missing position in such a row. The broker takes that if it takes any offset. */
    public Decision onMissing() {
        return Decision.of(facts.withOffsets(null, 0L));
    }

    public boolean isTrusted() {
        return table != Table.REPLACED;
    }

    /** Whether the offsets belong to a broker of the same name in another RocketMQ cluster. */
    public boolean isOfOtherCluster() {
        return provenPosition == 0 && !lineage.cluster.isEmpty() && !lineage.cluster.equals(cluster);
    }

    /** Whether the broker has all that Tidemark's offsets depend on. */
    public boolean isComplete() {
        return log == Log.SAME && !lacksPopRecords;
    }

    /**
     * Whether the resets and deletes that wait in Tidemark for a row are meant for this log and table. A replaced table may be months
     * later than they are, as after a run without the plug-in.
     */
    public boolean acceptsChanges(String row) {
        if (!isTrusted() || own.has(TableState.WAS_REPLACED)) {
            return log == Log.UNCLAIMED;
        }
        return log != Log.OTHER && (!mayFollowBackup() || facts(row).has(Fact.RESETS_INCLUDED));
    }

    /**
     * Whether Tidemark's offsets may be a backup that the table descends from. Its changes would then have been applied long ago. A
     * descendant has the backup's revision, and a higher mark on a branch that the backup lacks.
     */
    private boolean mayFollowBackup() {
        return table == Table.DIVERGED
                && lineage.indexOf(own.version.branch) < 0
                && (own.version.mark == 0 || (own.version.mark > lineage.latest().mark && !lacksRevision(false)));
    }

    /**
     * Returns Tidemark's offset if this log proves it, or null.
     *
     * @param dependency a log position that the offset may depend on although the lineage does not say so, or 0
     */
    public @Nullable Long provenOffset(String row, int queueId, long stored, long dependency) {
        if ((log != Log.SAME && log != Log.UNCLAIMED) || uncopied.contains(row)) {
            return null;
        }
        String topic = RowNames.topic(row);
        // A queue that was empty at the checkpoint may belong to a topic that has been created again since.
        boolean mayExtend = dependency > provenPosition && messages.contains(topic, queueId, 1, provenPosition);
        // So does an offset beyond its queue.
        return messages.contains(topic, queueId, stored, mayExtend ? dependency : provenPosition) ? stored : null;
    }

    /** Returns Tidemark's delay offsets as far as they are proven. Only a replaced file moves them back, so the higher one is later. */
    public DelayOffsets delaysToTake() {
        Map<Integer, Long> taken = new HashMap<>();
        if (log == Log.SAME && isTrusted()) {
            lineage.delays.byLevel.forEach((level, offset) -> {
                if (messages.contains(DelayLevels.TOPIC, level - 1, offset, provenPosition)) {
                    taken.put(level, messages.resumeAt(DelayLevels.TOPIC, level - 1, offset, provenPosition));
                }
            });
        }
        return new DelayOffsets(taken);
    }

    /**
     * Returns the versions that the merged table descends from, newest first.
     *
     * @param latest the table's version just before the merge
     * @param includesStored whether the merged table includes all of Tidemark's offsets
     */
    public List<Version> ancestors(Version latest, boolean includesStored) {
        List<Version> ancestors = new ArrayList<>();
        if (!isTrusted() || (log != Log.SAME && log != Log.UNCLAIMED)) {
            return ancestors;
        }
        List<Version> candidates = new ArrayList<>(Arrays.asList(latest, own.version));
        int at = lineage.indexOf(own.version.branch);
        if (includesStored && log == Log.SAME) {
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
        if (log != Log.SAME) {
            return log == Log.SHORT ? Notice.SHORT_LOG : log == Log.UNKNOWN ? Notice.OLD_FORMAT : Notice.OTHER_LOG;
        }
        if (isTrusted() && !uncopied.isEmpty()) {
            return Notice.UNCOPIED;
        }
        return !isTrusted()
                ? Notice.REPLACED_FILE
                : table == Table.LACKS_POP_RECORDS ? Notice.POP_RECORDS : Notice.DIVERGED;
    }

    @Override
    public String toString() {
        return "log=" + log + " table=" + table + " lineage=" + !claim.lineage.isEmpty();
    }
}
