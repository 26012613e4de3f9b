package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.ToolResets;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.table.WaitingCommit;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Inbox;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.SkippedPositions;
import io.tidemark.broker.sync.term.Term;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.RejectedOffset;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Tidemark and the broker's table equal under one claim: sends the broker's changes in order, with one write in
 * flight, and applies the changes that were made in Tidemark. Not thread-safe.
 *
 * <p>Changes are sent in batches. A batch is held back until the log is safe up to where it ended when the batch was read.
 * An offset can pass a message that is still unconsumed: only a later message of the log, such as a POP checkpoint or a
 * retry, brings that message back. Likewise, the broker's own progress is right only for a log that has what it wrote.
 *
 * <p>The changes of admin tools are written ahead of the batch, whose rows are then read again. Otherwise the batch would
 * publish them without their author.
 */
final class Publisher {
    private static final long MILLIS = 1_000_000;

    /** The shortest pause between scans, unless a synchronous commit waits. Each write costs the cluster a log entry. */
    private static final long SCAN_NANOS_MIN = 25 * MILLIS;

    /** The longest pause between two writes. */
    static final long HEARTBEAT_MILLIS = 1_500;

    private static final long RETRY_SKIPPED_NANOS = 60_000 * MILLIS;

    /** How old the lineage's checkpoint may get while no offset changes. It proves nothing once its file has expired. */
    private static final long CHECKPOINT_NANOS = 60_000 * MILLIS;
    /** How long a row counts as active after it changed. Longer than the 5 s between a consumer's periodic commits. */
    private static final long ACTIVE_NANOS = 10_000 * MILLIS;

    /**
     * The pauses between scans, per position of the table and per active row. A comparison takes about 80 ns per position,
     * so these keep each kind of scan at about 1 % of a CPU. Each new mark starts a full scan too.
     */
    private static final long FULL_SCAN_NANOS_PER_POSITION = 10_000;

    /** With a longer pause, the marks alone start the full scans, once a second. A timer would scan just before each. */
    private static final long FULL_SCAN_NANOS_MAX = 500 * MILLIS;

    private static final long ACTIVE_SCAN_NANOS_PER_ROW = 50_000;

    private final OwnStore store;
    private final Inbox inbox;
    private final Environment environment;
    private final PluginLog logger;
    private final Tidemark tidemark;
    final MasterClaim claim;
    private final long token;
    private final TableCopy copy;
    private final HeldPositions held;
    private final IncomingChanges incoming;
    final SkippedPositions skipped;
    private final AdminWrites adminWrites;
    private final CommitResponses responses;
    private final HoldBack holdBack;
    private final LineageWriter lineage;

    /** Supplies the broker's own progress. */
    private final Supplier<OwnProgress> progress;

    /** When each recently changed row last changed. Linked, because a hash table keeps its largest size, and each scan walks all of it. */
    private final Map<String, Long> activeRows = new LinkedHashMap<>();

    private @Nullable Batch batch;
    private long appliedRevision;
    private long sequence;
    private long durableSequence;
    private long durableRevision;
    /** The mark of the last batch that became durable; 0 before the first. */
    private long durableMark;
    /** Whether Tidemark's offsets are left alone, because they are another log's and this broker has none yet. */
    private boolean dormant;
    /** Whether the next batch depends on the current end of the log even if it has no changes. */
    private boolean needsLogEnd = true;

    private long logEndNanos;
    private long scannedMark;
    private Stamps scannedStamps = Stamps.NONE;
    private OwnProgress scannedProgress = OwnProgress.NONE;
    private long scannedNanos;

    /** The resets of admin tools that the last write was to list, and the number of rows that it had no space for. */
    private ToolResets listedResets = ToolResets.NONE;

    private int unlistedRows;
    private long movedNanos;
    private long fullScanNanos;
    private long activeScanNanos;
    private long retriedNanos;
    private long writtenNanos;

    /** Until when a busy node has postponed the writes that may wait. */
    private long postponedNanos;

    /** The changes of the last scan that are not durable yet. */
    private static final class Batch {
        final Map<String, Row> rows;
        final List<WaitingCommit> waiters;
        long logPosition;

        /** The admin tool's changes that {@link #logPosition} covers. */
        AdminChanges.@Nullable Next admin;

        Batch(Map<String, Row> rows, List<WaitingCommit> waiters, long logPosition) {
            this.rows = rows;
            this.waiters = waiters;
            this.logPosition = logPosition;
        }
    }

    /**
     * @param copy Tidemark's content at the revision {@code stored.revision}
     * @param sequence at least every sequence number that was sent under this claim
     * @param dormant whether to send no offsets until the broker's table has one
     */
    Publisher(
            Context context,
            Tidemark tidemark,
            StoredOffsets stored,
            TableCopy copy,
            long sequence,
            LineageWriter lineage,
            Supplier<OwnProgress> progress,
            boolean dormant) {
        this.store = context.store;
        this.inbox = context.inbox;
        this.environment = context.environment;
        this.logger = context.logger;
        this.tidemark = tidemark;
        this.claim = stored.claim;
        this.token = stored.claim.token;
        this.copy = copy;
        this.held = new HeldPositions(context.store, context.inbox.resets, copy, /* isLoad= */ false);
        this.incoming = new IncomingChanges(context.store, context.inbox, context.control, context.notices, copy, held);
        this.skipped = new SkippedPositions(context.logger, context.notices);
        this.adminWrites = new AdminWrites(context.inbox, context.logger, copy, stored.claim);
        this.responses = new CommitResponses(tidemark, store.offsets, inbox.commits, copy, skipped);
        // The merge may have replaced the offsets of commits that wait.
        inbox.commits.overruleAll();
        copy.readThrough(context.inbox.resets::read);
        copy.onRewind(context.store.mark.rewindListener());
        this.appliedRevision = stored.revision;
        this.sequence = sequence;
        this.durableSequence = stored.claim.sequence;
        this.holdBack = new HoldBack(context.store, context.control, context.notices, context.environment);
        this.lineage = lineage;
        this.progress = progress;
        this.dormant = dormant;
        this.retriedNanos = context.environment.nanos();
        this.writtenNanos = retriedNanos;
        this.postponedNanos = retriedNanos;
    }

    /** Whether Tidemark still has this publisher's claim and writes. It lacks writes if it was restored from a backup. */
    boolean isCurrent(MasterClaim claim) {
        return claim.token == token && claim.sequence >= durableSequence;
    }

    /** Continues after a failure, with a claim that {@link #isCurrent}. */
    void reconnected(MasterClaim claim) {
        adminWrites.reconnected(claim);
        incoming.reconnected();
    }

    /** Returns the revision up to which Tidemark's changes have been applied. */
    long appliedRevision() {
        return appliedRevision;
    }

    long sequence() {
        return sequence;
    }

    long durableMark() {
        return durableMark;
    }

    /** Returns the claim with the lineage that Tidemark has now. */
    MasterClaim published() {
        return claim.with(lineage.durable(), dormant ? claim.logPosition : holdBack.safePosition());
    }

    /** Returns the number of changed positions that are not durable yet. Scans the whole table. */
    int countBacklog() {
        return copy.countChanges() + batchSize();
    }

    int batchSize() {
        return batch == null
                ? 0
                : batch.rows.values().stream()
                        .mapToInt(row -> Math.max(1, row.size()))
                        .sum();
    }

    /** Makes the next batch depend on the end of the log even if no offset has changed. */
    void renewCheckpoint() {
        needsLogEnd = true;
    }

    /** Whether a batch has been read but not yet written. */
    boolean hasBatch() {
        return batch != null;
    }

    /** Counts the recently changed rows as unsent. After an overflow, Tidemark accepts writes without applying them. */
    void distrustRecentWrites() {
        for (String name : activeRows.keySet()) {
            boolean deleted = !store.offsets.rows().containsKey(name);
            copy.markUnsent(Rows.of(name, deleted, deleted ? new TreeMap<>() : copy.row(name)));
        }
    }

    /** Ends publishing, and returns the changes that were not sent, by row name. */
    Map<String, Row> stop() {
        copy.held().clear();
        if (batch != null) {
            batch.rows.values().forEach(copy::markUnsent);
            batch.waiters.forEach(waiter -> waiter.fail("the broker is not attached to Tidemark; commit again"));
            batch = null;
        }
        return copy.takeChanges();
    }

    /** Sends all remaining changes, unless the log does not become safe within a second. */
    void flush() throws IOException {
        long deadlineNanos = environment.nanos() + 1_000 * MILLIS;
        needsLogEnd = true;
        for (int scans = 0;
                !isDormant()
                        && environment.nanos() - deadlineNanos < 0
                        && (batch != null || scans == 0 || store.mark.coverLastReset()); ) {
            if (batch == null) {
                scannedMark = 0;
                scans++;
            }
            if (!step()) {
                environment.pause(1);
            }
        }
    }

    /** Scans if a scan is due, and sends at most one write. Returns whether a write became durable. */
    boolean step() throws IOException {
        if (environment.nanos() - postponedNanos < 0 && !inbox.commits.isAwaited()) {
            return false;
        }
        postponedNanos = environment.nanos();
        try {
            return scanAndSend();
        } catch (RejectedException e) {
            if (e.postponedMillis == 0) {
                throw e;
            }
            // Reconnecting, as after other failures, would add to the node's load.
            postponedNanos = environment.nanos() + e.postponedMillis * MILLIS;
            return false;
        }
    }

    private boolean scanAndSend() throws IOException {
        long now = environment.nanos();
        if (batch == null && !isDormant()) {
            batch = scan(now);
        }
        if (store.mark.isReplaced()) {
            // The batch may have another broker's offsets. A new term will merge them.
            return false;
        }
        Batch current = batch;
        AdminChanges.Next admin = inbox.adminChanges.next();
        if (current != null && admin != null && !admin.equals(current.admin)) {
            current.admin = admin;
            current.logPosition = store.log.writtenEnd();
        }
        if (current != null && !current.waiters.isEmpty()) {
            holdBack.commitWaits();
        }
        if (current != null && holdBack.isSafe(current.logPosition)) {
            if (admin != null) {
                return sendAhead(current, admin);
            }
            if (!inbox.adminChanges.mayAffect(current.rows.keySet())) {
                send(current);
                return true;
            }
        }
        if (now - writtenNanos >= HEARTBEAT_MILLIS * MILLIS
                && (dormant || admin == null || !adminWrites.isInDoubt(admin))) {
            // A heartbeat confirms no change. A dormant broker thereby leaves them to the broker that has their log.
            write(new Write(
                    token,
                    ++sequence,
                    durableRevision,
                    holdBack.safePosition(),
                    0,
                    skipped.count(),
                    lineage.durable(),
                    Collections.emptyList(),
                    true));
            return dormant;
        }
        return false;
    }

    private boolean isDormant() {
        dormant = dormant && !store.hasOffsets() && !inbox.commits.isAwaited();
        return dormant;
    }

    /** Returns how long a publisher without a batch can sleep. */
    long pauseMillis() {
        long now = environment.nanos();
        if (inbox.commits.isAwaited()) {
            return 1;
        }
        long dueNanos = nanosUntilScan(now);
        // A write can outlast the pause between two scans.
        return now - movedNanos > ACTIVE_NANOS
                ? Term.IDLE_MILLIS
                : Math.min(Term.IDLE_MILLIS, dueNanos <= 0 ? 10 : 1 + dueNanos / MILLIS);
    }

    private long nanosUntilScan(long now) {
        return Math.max(
                holdBack.pauseNanos(), scannedNanos + Math.max(SCAN_NANOS_MIN, tidemark.pauseMillis() * MILLIS) - now);
    }

    private @Nullable Batch scan(long now) {
        if (store.mark.sendable() == scannedMark && nanosUntilScan(now) > 0 && !inbox.commits.isAwaited()) {
            return null;
        }
        scannedNanos = now;
        // The order matters: the commits, the stamps and the mark of their resets, the table, and the end of the log.
        Commits.Taken commits = inbox.commits.take();
        Stamps stamps = store.mark.read().stamps;
        long mark = store.mark.sendable();
        Set<String> names = new HashSet<>(commits.positions.keySet());
        for (String name : inbox.retained.takeSuperseded()) {
            copy.markUnsent(Rows.deleted(name));
            names.add(name);
        }
        if (now - retriedNanos >= RETRY_SKIPPED_NANOS) {
            retriedNanos = now;
            skipped.retry(copy);
        }
        long fullPause = FULL_SCAN_NANOS_PER_POSITION * copy.positions();
        boolean full = mark != scannedMark || (fullPause <= FULL_SCAN_NANOS_MAX && now - fullScanNanos >= fullPause);
        int active = activeRows.size() + copy.held().size();
        if (full || !commits.waiters.isEmpty() || now - activeScanNanos >= ACTIVE_SCAN_NANOS_PER_ROW * active) {
            activeScanNanos = now;
            fullScanNanos = full ? now : fullScanNanos;
            activeRows.values().removeIf(changedNanos -> now - changedNanos > ACTIVE_NANOS);
            names.addAll(activeRows.keySet());
            names.addAll(held.release());
        }
        if (full) {
            lineage.beforeFullScan();
        }
        Map<String, Row> changes = full ? copy.takeChanges() : copy.takeChanges(names);
        // A stamp that was renewed during the scan may or may not cover what the scan has read.
        stamps = stamps.sharedWith(store.mark.read().stamps);
        OwnProgress reached = progress.get();
        boolean moved = !changes.isEmpty() || !reached.equals(scannedProgress) || !stamps.equals(scannedStamps);
        if (!moved
                && commits.waiters.isEmpty()
                && mark == scannedMark
                && inbox.adminChanges.isEmpty()
                && inbox.resets.waitingOfTools().equals(listedResets)) {
            return null;
        }
        movedNanos = moved ? now : movedNanos;
        scannedProgress = reached;
        scannedStamps = stamps;
        scannedMark = mark;
        changes.keySet().forEach(name -> activeRows.put(name, now));
        long logPosition = holdBack.safePosition();
        if (moved || needsLogEnd || logPosition == 0 || now - logEndNanos >= CHECKPOINT_NANOS) {
            logPosition = store.log.writtenEnd();
            needsLogEnd = false;
            logEndNanos = now;
        }
        return new Batch(changes, commits.waiters, logPosition);
    }

    /** Writes an admin tool's changes, and updates the batch. Returns whether a write became durable. */
    private boolean sendAhead(Batch current, AdminChanges.Next admin) throws IOException {
        List<String> names = admin.changes.stream().map(change -> change.row).collect(Collectors.toList());
        long number = adminWrites.isInDoubt(admin) ? admin.sequence : sequence + 1;
        sequence = Math.max(sequence, number);
        for (String name : names) {
            activeRows.put(name, environment.nanos());
            Row unsent = current.rows.remove(name);
            if (unsent != null) {
                copy.markUnsent(unsent);
            }
        }
        try {
            return adminWrites.write(admin, number, (rows, previous) -> {
                rows.stream().filter(Row::replace).forEach(row -> incoming.replacing(row.key()));
                String text = lineage.next(holdBack, 0, scannedProgress, store.mark.read().stamps, skipped.groups());
                Write write = request(number, SkippedPositions.sendable(rows), 0, text);
                skipped.record(
                        rows, write(new Write.ByAdmin(write, admin.command, SkippedPositions.sendable(previous))));
            });
        } finally {
            current.rows.putAll(copy.takeChanges(names));
            current.logPosition = store.log.writtenEnd();
        }
    }

    private void send(Batch current) throws IOException {
        Invariant.check(current.logPosition <= holdBack.safePosition(), "a checkpoint covers each published offset");
        List<Row> rows = Rows.firstRequest(current.rows.values());
        boolean last = rows.size() == current.rows.size();
        rows.stream().filter(Row::replace).forEach(row -> incoming.replacing(row.key()));
        long mark = last ? scannedMark : 0;
        String text = lineage.next(holdBack, mark, scannedProgress, scannedStamps, skipped.groups());
        // A new sequence number fences any earlier write that is still in flight.
        Write write = request(++sequence, SkippedPositions.sendable(rows), mark, text);
        skipped.record(rows, write(current.waiters.isEmpty() ? write : new Write.Awaited(write)));
        rows.forEach(row -> current.rows.remove(row.key()));
        if (!last) {
            return;
        }
        batch = null;
        if (durableMark == 0) {
            store.mark.clear(TableState.LOST);
            store.record.trustDelays();
            store.record.setMerged();
        }
        durableMark = scannedMark;
        store.mark.sent(durableMark);
        responses.respond(current.waiters, write);
    }

    private Write request(long number, List<Row> rows, long mark, String text) {
        boolean awaited = inbox.commits.isAwaited() || (batch != null && !batch.waiters.isEmpty());

        return new Write(
                token,
                number,
                appliedRevision,
                holdBack.safePosition(),
                mark,
                skipped.count(),
                withToolResets(text),
                rows,
                !awaited);
    }

    private String withToolResets(String text) {
        listedResets = inbox.resets.waitingOfTools();
        String complete = listedResets.writeInto(text);
        int unlisted = listedResets.size() - ToolResets.in(complete).size();
        if (unlisted > 0 && unlistedRows == 0) {
            logger.warn("too many resets of admin tools wait for their consumers, so only the latest rows="
                    + (listedResets.size() - unlisted)
                    + " survive a restart or failover of this broker; reset the others with: tidemark offsets reset");
        }
        unlistedRows = unlisted;
        return complete;
    }

    private List<RejectedOffset> write(Write write) throws IOException {
        List<RejectedOffset> rejections = tidemark.write(write);
        lineage.written(write.lineage, write.mark);
        durableSequence = write.sequence;
        durableRevision = write.seen;
        writtenNanos = environment.nanos();
        return rejections;
    }

    /** Records in the table which resets it has. After an internal error, this must precede the next merge. */
    void recordResets() {
        incoming.recordResets(appliedRevision);
    }

    /** Applies a watch response, which must follow the revision {@link #appliedRevision}. */
    void apply(RowPage changes) {
        needsLogEnd |= incoming.apply(changes, batch == null ? new HashMap<>() : batch.rows);
        appliedRevision = changes.revision;
        recordResets();
        changes.rows.forEach(row -> inbox.commits.overrule(row.key()));
        Batch outdated = batch;
        if (outdated != null
                && changes.rows.stream().anyMatch(row -> Rows.isReset(row) || !outdated.waiters.isEmpty())) {
            // The write that confirms a reset must have the reset's mark and stamps. A write that commits wait for must
            // have the rows that a change has made Tidemark drop.
            outdated.rows.values().forEach(copy::markUnsent);
            scannedMark = 0;
            batch = scan(environment.nanos());
            Objects.requireNonNull(batch).waiters.addAll(outdated.waiters);
        }
    }
}
