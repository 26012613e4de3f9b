package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.DeletedTopics;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.MasterClaim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Produces the {@link Lineage} of each write under one claim. Not thread-safe. */
final class LineageWriter {
    /** The older checkpoints are renewed every 1, 8, 64 ... marks, so the oldest reaches back one to ten hours. */
    private static final int OLDER_CHECKPOINTS = 6;

    private static final int AGE_FACTOR = 8;

    /** A longer list of groups with rejected positions may be incomplete. */
    private static final int REJECTED_GROUPS_MAX = 9;

    private final OwnStore store;
    private final String cluster;
    private final long branch;
    private final DeletedTopics inheritedDeletions;
    private final List<Version> ancestors;
    /** Newest first. */
    private final List<Checkpoint> older = new ArrayList<>();

    private Checkpoint latest = new Checkpoint(0, 0);
    /** Where a slave that has fallen behind stopped, so that it can prove its whole log. */
    private Checkpoint replicated = latest;

    /** The versions that Tidemark's offsets are known to descend from. */
    private List<Version> versions;
    /** Whether all of Tidemark's offsets refer to this broker's log. */
    private boolean ownsAll;

    /** The stamps of the last write. */
    private Stamps stamps;

    private String durable;
    private long durableMark;
    private long marks;

    /** The log position of the last deletion of a topic that the last full scan includes, and that Tidemark's rows include. */
    private long scannedDeletion;

    private long writtenDeletion;

    /** @param ancestors the versions that the branch descends from, newest first */
    LineageWriter(OwnStore store, MasterClaim claim, Evidence evidence, long branch, List<Version> ancestors) {
        this.store = store;
        this.cluster = Lineage.clusterName(store.broker.cluster());
        this.branch = branch;
        DeletedTopics published = evidence.lineage.deletedTopics.limitedTo(evidence.provenPosition);
        this.inheritedDeletions =
                published.with(store.record.unpublishedDeletions(evidence.lineage, evidence.provenPosition));
        this.ancestors = ancestors;
        this.writtenDeletion = published.last();
        this.durable = claim.lineage;
        this.ownsAll = evidence.log == Evidence.Log.SAME;
        this.stamps = evidence.lineage.stamps;
        this.versions = evidence.onLower().isTaken() ? evidence.lineage.versions : Collections.emptyList();
        // A table of unknown history may have seen a topic's deletion.
        List<Checkpoint> proven =
                evidence.onMissing().isTaken() ? evidence.lineage.checkpoints : Collections.emptyList();
        older.addAll(proven.subList(Math.max(0, proven.size() - OLDER_CHECKPOINTS), proven.size()));
    }

    /** Returns the text that Tidemark has, for a write that changes no offset. */
    String durable() {
        return durable;
    }

    void beforeFullScan() {
        scannedDeletion = store.record.topicDeletedPosition();
    }

    /**
     * @param mark the mark that the write completes, or 0 if more writes of its batch follow
     * @param rejectedGroups as {@code SkippedPositions.groups} returns them
     */
    String next(HoldBack holdBack, long mark, OwnProgress progress, Stamps ofBatch, List<String> rejectedGroups) {
        stamps = mark == 0 ? stamps.sharedWith(ofBatch) : ofBatch;
        latest = at(holdBack.safePosition(), latest);
        replicated = at(
                holdBack.replicatedPosition(), holdBack.replicatedPosition() == latest.position ? latest : replicated);
        List<Checkpoint> checkpoints = new ArrayList<>();
        // A later checkpoint would prove a deleted topic's remaining offsets for a new topic of the same name.
        long deletion = store.record.topicDeletedPosition();
        boolean hasOldRows = deletion > (mark == 0 ? writtenDeletion : scannedDeletion) && latest.position > deletion;
        if ((ownsAll || mark != 0) && !hasOldRows) {
            checkpoints.add(replicated);
            checkpoints.addAll(older);
            checkpoints.removeIf(prefix ->
                    prefix.position > latest.position || prefix.position < store.record.topicDeletedPosition());
            checkpoints.add(latest);
            checkpoints.sort(Comparator.comparingLong(prefix -> -prefix.position));
            for (int i = checkpoints.size() - 1; i > 0; i--) {
                long position = checkpoints.get(i).position;
                if (position == 0 || position == checkpoints.get(i - 1).position) {
                    checkpoints.remove(i);
                }
            }
        }
        return new Lineage(
                        cluster,
                        store.record.id(),
                        store.record.saves(),
                        store.mark.read().appliedRevision,
                        store.broker.hasLocalPopRecords(),
                        checkpoints,
                        mark == 0 ? versions : versionsAt(mark),
                        progress,
                        stamps,
                        inheritedDeletions.with(store.record.deletedSinceStart()),
                        store.broker.catalog().popModes(),
                        store.broker.endsLongPolls(),
                        // Only a write with a mark replaces the claim's count of rejected positions.
                        mark == 0 || rejectedGroups.size() > REJECTED_GROUPS_MAX
                                ? Collections.emptyList()
                                : rejectedGroups.stream().map(Lineage::hash).collect(Collectors.toList()))
                .format();
    }

    private Checkpoint at(long position, Checkpoint known) {
        return known.position == position ? known : Checkpoint.of(store.log, position);
    }

    private List<Version> versionsAt(long mark) {
        List<Version> all = new ArrayList<>();
        all.add(new Version(branch, mark));
        all.addAll(ancestors);
        return all;
    }

    /** Records that a write with this lineage and mark has become durable. */
    void written(String text, long mark) {
        durable = text;
        if (mark == 0 || mark == durableMark) {
            return;
        }
        durableMark = mark;
        writtenDeletion = scannedDeletion;
        ownsAll = true;
        versions = versionsAt(mark);
        while (older.size() < OLDER_CHECKPOINTS) {
            older.add(0, latest);
        }
        // Each checkpoint passes to the next slot, which is renewed AGE_FACTOR times less often.
        int slots = 1;
        for (long count = ++marks; count % AGE_FACTOR == 0 && slots < OLDER_CHECKPOINTS; count /= AGE_FACTOR) {
            slots++;
        }
        older.remove(slots - 1);
        older.add(0, latest);
    }
}
