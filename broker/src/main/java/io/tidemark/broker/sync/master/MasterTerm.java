package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.publish.LineageWriter;
import io.tidemark.broker.sync.publish.Publisher;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.Term;
import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The term of a master: claims the broker, merges Tidemark's offsets, then publishes, and repeats that after failures. */
public final class MasterTerm implements Term {
    private static final long IDLE_MILLIS = 10;

    /** The pause while a batch waits for the log, and between two writes. */
    private static final long BUSY_MILLIS = 2;

    private static final long RETRY_MILLIS_MIN = 20;
    private static final long RETRY_MILLIS_MAX = 500;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Context context;
    private final Role role;
    private final Tidemark tidemark;
    private final ClaimAcquirer claimant;
    private final Status status;
    private final long startedNanos;

    private final ServedOffsets served;
    private final MasterDelays delays;
    private final TableSaves saves;
    private final MasterForecast forecast;
    private final HeadStart headStart;
    /** Null once the first merge has been recorded. */
    private @Nullable Takeover takeover;

    private enum Phase {
        /** The queues do not list all messages yet. */
        STARTING,
        /** The broker needs the claim and a merge, which starts from {@link #origin}. */
        MERGING,
        /** The {@link #publisher} and the {@link #watcher} run. */
        PUBLISHING,
        /** A request has failed. The {@link #publisher} continues if the claim is still its own. */
        RECONNECTING
    }

    /** What a master that drops its publisher knows about Tidemark's offsets. */
    private enum Stored {
        /** They include all that the publisher has sent. */
        LATER,
        /** They are later, but too many have changed to tell which. */
        OVERFLOWED,
        /** They may be older, as after a restore. */
        UNKNOWN
    }

    /** The table's row when the term began. */
    private final TableState first;

    /** Whether the table is on a branch of this term. */
    private volatile boolean branched;

    /** Whether any offset was beyond its queue when the term began. */
    private boolean lowered;

    private Phase phase = Phase.STARTING;
    private @Nullable Origin origin;
    private @Nullable Publisher publisher;
    private Environment.@Nullable Watch watcher;

    /** The last sequence number that an earlier publisher of this term used. */
    private long sequence;

    /** Whether a merge has begun, so that the table may have the resets that wait in Tidemark. */
    private boolean hasMerged;

    private long retryMillis = RETRY_MILLIS_MIN;
    private long countedNanos;
    private long prunedNanos;

    /**
     * Must be called as soon as the broker has the role.
     *
     * @param cut the end of the log when the broker got its table
     */
    public MasterTerm(Context context, Role role, long cut, @Nullable Standby standby) {

        this.context = context;
        this.role = role;
        this.tidemark = context.connect();
        this.claimant = new ClaimAcquirer(context, role);
        this.status = new Status(Status.State.LOADING, role.epoch);
        this.startedNanos = context.nanos();
        this.countedNanos = startedNanos;
        this.prunedNanos = startedNanos;
        this.served = new ServedOffsets(context);
        this.forecast = new MasterForecast(context, status);
        this.saves = new TableSaves(context, forecast);
        this.delays = new MasterDelays(context, role);
        this.headStart = new HeadStart(context, served, delays, this::branch, standby);
        this.takeover = new Takeover(context, standby);
        Origin start = newOrigin(cut);
        this.origin = start;
        this.first = start.state;
        context.store.setUnmerged();
    }

    private Origin newOrigin(long cut) {
        Origin next = new Origin(context, cut);
        Consumer<String> listener = context.mark.rewindListener();
        next.table.onRewind(row -> {
            branch();
            listener.accept(row);
        });
        return next;
    }

    private Origin origin() {
        return Invariant.MERGE_FIRST.require(origin);
    }

    private Publisher publisher() {
        return Invariant.MERGE_FIRST.require(publisher);
    }

    @Override
    public Status status() {
        return status;
    }

    @Override
    public ServedOffsets served() {
        return served;
    }

    /** Moves the table to a branch of its own, so that Tidemark's offsets cannot seem to be later than the change. */
    @Override
    public void beforeChange(String row) {
        branch();
    }

    private void branch() {
        if (!branched) {
            context.mark.branchDetached(first, context.newId(), context.store.id());
            branched = true;
        }
    }

    /** Thread-safe. */
    public void advanceMark() {
        branch();
        context.mark.advance();
    }

    /** Thread-safe. */
    public void renewStamps(IntPredicate buckets) {
        branch();
        context.mark.renewAndAdvance(buckets);
    }

    @Override
    public @Nullable Standby standby() {
        return headStart.standby();
    }

    /** Thread-safe. */
    public boolean awaitsOnlyClaim() {
        return headStart.isComplete();
    }

    /** Whether the table has taken its standby state, or another state from before the merge. Thread-safe. */
    public boolean hasPreloaded() {
        return headStart.hasTaken();
    }

    /** Reports that a consumer gets an offset. Thread-safe. */
    public void serving() {
        headStart.serving();
    }

    /** Thread-safe. */
    public OwnProgress taken() {
        return delays.taken();
    }

    @Override
    public void saved() {
        forecast.saved();
    }

    @Override
    public void rehearse(Rehearsal rehearsal) {
        forecast.rehearse(rehearsal);
    }

    @Override
    public long step() {
        try {
            if (phase == Phase.STARTING && !start()) {
                return IDLE_MILLIS;
            }
            if (context.nanos() - prunedNanos >= SECOND_NANOS) {
                prunedNanos = context.nanos();
                served.prune();
                context.resetsInFlight.expire();
            }
            long pauseMillis = phase == Phase.PUBLISHING ? publish(publisher()) : connect();
            delays.report();
            context.notices.send(tidemark);
            return pauseMillis;
        } catch (IOException e) {
            return fail(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            // The step may have been left half done, so the next merge must not rely on it.
            detach(Stored.UNKNOWN);
            origin().isRetry = hasMerged;
            throw e;
        }
    }

    /** Protects consumers from a short log, with or without Tidemark. Returns false if the queues are not ready. */
    private boolean start() {
        Origin start = origin();
        if (!context.log.isDispatched(start.cut)) {
            return false;
        }
        int beyond = served.lowerAll(start.table, start.cut);
        lowered = beyond > 0;
        phase = Phase.MERGING;
        if (lowered && !context.observes) {
            context.logger.warn(
                    "positions=" + beyond + " are beyond the end of their queues; their consumers will"
                            + " resume at that end. If the store is the wrong one, stop the broker and start it on the right one");
        }
        headStart.takeStandby(start);
        return true;
    }

    private long publish(Publisher current) throws IOException {
        if (!context.deletedTopics.isEmpty()) {
            // Reconnecting reads all changes up to now.
            closeWatcher();
            return 0;
        }
        RowPage page = Invariant.MERGE_FIRST.require(watcher).poll();
        // A watch needs no claim, so a reset may be meant for a master that has replaced this one.
        if (page != null && page.rows.stream().anyMatch(Rows::isReset) && !claimant.holds(tidemark.describeClaim())) {
            closeWatcher();
            return 0;
        }
        if (page != null && !apply(current, page)) {
            return 0;
        }
        saves.ifDue();
        if (lowered) {
            // An offset from beyond its queue can come to depend on new messages without changing.
            current.renewCheckpoint();
        }
        boolean written = current.step();
        status.backlog = current.batchSize();
        if (written) {
            status.writtenNanos = context.nanos();
            status.skipped = current.skipped().count();
            status.skippedGroups = current.skipped().groups();
            forecast.published(current.published());

            status.cause = "";
            status.state = Status.State.ATTACHED;
            retryMillis = RETRY_MILLIS_MIN;
        }
        if (current.hasBatch() && !written) {
            countBacklog();
        }
        return !current.hasBatch() ? IDLE_MILLIS : written ? 0 : BUSY_MILLIS;
    }

    /** Applies a watch response. Returns false if all offsets must be loaded again instead. */
    private boolean apply(Publisher current, RowPage page) {
        // Revisions go back if Tidemark was restored from a backup.
        if (page.revision < current.seen()) {
            detach(Stored.UNKNOWN);
            return false;
        }
        if (page.relist) {
            current.distrustRecentWrites();
            // Every offset in Tidemark counts as later, except over the changes that have not been sent.
            detach(Stored.OVERFLOWED);
            return false;
        }
        page.rows.forEach(row -> Rows.positions(row).keySet().forEach(queueId -> served.remove(row.key(), queueId)));
        current.apply(page);
        if (!context.observes && page.rows.stream().anyMatch(row -> row.replace())) {
            // Tidemark holds a reset until a consumer has it, but forgets a delete with the next write.
            saves.now();
        }
        return true;
    }

    private long connect() throws IOException {
        Set<String> deletedTopics = new HashSet<>(context.deletedTopics);
        Claim claim = tidemark.describeClaim();
        if (phase == Phase.RECONNECTING) {
            Publisher current = publisher();
            if (claimant.holds(claim) && current.isCurrent(claim)) {
                current.reconnected(claim);
                // Tidemark's changes go first, so that they are not mistaken for being newer than the broker's backlog.
                if (apply(current, tidemark.watch(current.seen(), 0))) {
                    context.deletedTopics.removeAll(deletedTopics);
                    watch(current.seen());
                }
                return 0;
            }
            // A higher token is a later master's. A lower one is from a backup.
            detach(claim.token > status.token ? Stored.LATER : Stored.UNKNOWN);
        }
        Evidence evidence = evidence(claim);
        if (evidence.isOfOtherCluster() && !claimant.holds(claim)) {
            return leaveToOtherCluster(claim, evidence);
        }
        if (claim.token == 0 && tidemark.list("").rows.isEmpty()) {
            headStart.foundNothing();
        } else if (context.observes && claim.token == 0 && evidence.log == Evidence.Log.UNCLAIMED) {
            context.notices.raise(Notice.FOREIGN_OFFSETS, "address=" + context.broker.address());
            return stayOut("Tidemark has positions of this broker from another source");
        }
        if (takeover != null && !claimant.holds(claim)) {
            takeover.saw(claim);
        }
        claim = claimant.claim(tidemark, claim);
        if (!claimant.holds(claim)) {
            if (status.state == Status.State.LOADING && claim.epoch == role.epoch && claimant.seemsSilent(claim)) {
                headStart.takeFromSilentHolder(origin(), tidemark, evidence);
            }
            return fence(claim, evidence);
        }
        // The previous holder may have written until the claim changed.
        attach(claim, evidence(claim));
        context.deletedTopics.removeAll(deletedTopics);
        return 0;
    }

    private Evidence evidence(Claim claim) {
        return context.evidence(claim, origin().state, origin().cut);
    }

    private void watch(long since) {
        watcher = context.environment.watch(context.connect(), since);
        phase = Phase.PUBLISHING;
    }

    private void attach(Claim claim, Evidence evidence) throws IOException {
        Origin before = origin();
        StoredOffsets stored =
                new StoredOffsets(tidemark, claim, claim.mark == 0 && !before.isRetry ? 0 : before.state.seen);
        // If the merge fails, the next one must start from what it has left.
        origin = null;
        if (!context.observes) {
            delays.take(evidence);
        }
        boolean late = context.nanos() - startedNanos >= context.attachTimeoutNanos;
        long seen = stored.overflowed || stored.unseen.values().stream().anyMatch(Rows::isReset)
                ? stored.revision
                : Math.min(Math.max(before.state.seen, evidence.lineage.seen), stored.revision);
        Merge merge = new Merge(context, stored, evidence, before, served);
        hasMerged = true;
        TableCopy copy;
        try {
            copy = merge.run();
            context.touched.stop();
            context.overruleAdmins(stored.unseen.values());
        } catch (RuntimeException | Error e) {
            // Otherwise every retry would apply the resets again.
            context.mark.setSeen(seen);
            throw e;
        }
        headStart.merged(merge.report.outdated);
        if (takeover != null && context.observes) {
            delays.onLoaded(takeover.observed(evidence, merge.report, late));
            takeover = null;
        } else if (takeover != null) {
            delays.countAvoided(takeover.merged(
                    evidence, merge.report, served.avoidedRepeats(), headStart.wasLate() || delays.wasLate()));
            takeover = null;
        }
        // The merge may have replaced all such offsets before any consumer got one.
        lowered &= headStart.hasServedEarly() || !served.isEmpty();

        long branch = context.newId();
        Version latest = context.mark.branchMerged(branch, claim.mark, context.store.id(), seen, merge.stamps());
        branched = true;
        // On a log that lacks messages, consumers move back although no operator asked for it. A broker that has the
        // messages must not take that for progress.
        List<Version> ancestors = lowered || merge.mayLackOwnVersion()
                ? Collections.emptyList()
                : evidence.ancestors(latest, merge.report.includesStored);
        publisher = new Publisher(
                context,
                tidemark,
                stored,
                copy,
                Math.max(sequence, claim.sequence),
                new LineageWriter(context, claim, evidence, branch, ancestors),
                delays::toPublish,
                evidence.log == Evidence.Log.OTHER && !context.hasOffsets());
        watch(stored.revision);
        status.token = claim.token;
        status.cause = "";
        status.state = Status.State.ATTACHED;
        context.logger.info("attached " + role + " token=" + claim.token + " positions=" + copy.positions() + " "
                + evidence + " loadMillis=" + TimeUnit.NANOSECONDS.toMillis(context.nanos() - startedNanos));
        // After a crash, Tidemark's offsets are taken only if they descend from the saved table.
        saves.now();
    }

    /** Drops the publisher, if any, and prepares the next merge. */
    private void detach(Stored stored) {
        closeWatcher();
        if (origin != null) {
            return;
        }
        Publisher current = publisher;
        publisher = null;
        phase = Phase.MERGING;
        forecast.published(null);
        context.touched.restart();
        advanceMark();
        Origin next = newOrigin(context.log.end());
        origin = next;
        if (current != null) {
            sequence = current.sequence();
            next.unsent.putAll(current.stop());
            // After an overflow, Tidemark acknowledges marks without storing them.
            long mark = stored == Stored.OVERFLOWED ? Version.FIRST_MARK : current.durableMark();
            if (stored != Stored.UNKNOWN && mark != 0) {
                next.state = next.state.preceding(new Version(next.state.version.branch, mark));
            }
        }
    }

    private long leaveToOtherCluster(Claim claim, Evidence evidence) {
        context.notices.raise(
                Notice.NAME_CLASH,
                "address=" + context.broker.address() + " cluster=" + context.broker.cluster() + " otherAddress="
                        + claim.owner + " otherCluster=" + evidence.lineage.cluster);
        // If the other broker's claim is forgotten, its positions must not be taken for an import.
        context.mark.setMerged();
        return stayOut("the broker name belongs to the cluster " + evidence.lineage.cluster);
    }

    private long stayOut(String cause) {
        status.token = 0;
        status.cause = cause;
        status.state = Status.State.FENCED;
        countBacklog();
        return RETRY_MILLIS_MAX;
    }

    private long fence(Claim claim, Evidence evidence) {
        status.token = 0;
        status.cause = "the broker name is claimed by " + claim.owner + " with epoch=" + claim.epoch
                + "; if that broker is not the master, stop it and run: tidemark brokers forget NAME --execute";
        // A new master keeps delaying requests while it waits for a dead holder's claim to expire.
        if (status.state != Status.State.LOADING || context.nanos() - startedNanos >= 2 * Status.DETACHED_NANOS) {
            status.state = Status.State.FENCED;
            if (evidence.log == Evidence.Log.OTHER && !claimant.awaitsSilentHolder()) {
                context.notices.raise(
                        Notice.NAME_CLASH, "address=" + context.broker.address() + " otherAddress=" + claim.owner);
                context.mark.setMerged();
            }
        }
        countBacklog();
        return status.state == Status.State.LOADING ? 10 * IDLE_MILLIS : RETRY_MILLIS_MAX;
    }

    private long fail(String cause) {
        closeWatcher();
        claimant.interrupted();
        status.cause = cause;
        Long written = status.writtenNanos;
        if (context.nanos() - (written == null ? startedNanos : written) >= Status.DETACHED_NANOS) {
            status.state = Status.State.DETACHED;
        }
        countBacklog();
        long pause = retryMillis;
        retryMillis = Math.min(2 * retryMillis, RETRY_MILLIS_MAX);
        return pause;
    }

    private void countBacklog() {
        long now = context.nanos();
        if (now - countedNanos >= SECOND_NANOS) {
            countedNanos = now;
            status.backlog = publisher != null
                    ? publisher.countBacklog()
                    : origin().table.countChanges() + origin().unsent.size();
            if (status.backlog > 0) {
                // Pulls commit offsets even while the broker serves none.
                branch();
            }
        }
    }

    private void closeWatcher() {
        if (watcher != null) {
            watcher.close();
            watcher = null;
            phase = Phase.RECONNECTING;
        }
    }

    @Override
    public void abort() {
        if (context.mark.isReplaced()) {
            headStart.tableReplaced();
        }
        tidemark.close();
    }

    @Override
    public void finish(boolean flush) {
        try {
            if (flush && phase == Phase.PUBLISHING) {
                // A copy of the store from before the stop must not pass for the result of a crash.
                context.store.recordSave(context.mark.read().version.mark);
                publisher().flush();
            }
        } catch (IOException e) {
            context.logger.warn("the last changes are only in the broker's own file: " + e.getMessage());
        } finally {
            closeWatcher();
            tidemark.close();
            if (publisher != null && !flush) {
                publisher.stop();
            }
        }
    }
}
