package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Inbox;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A master's work with Tidemark: claims the broker, merges Tidemark's offsets, then publishes, and repeats that after failures. Belongs
 * to the thread {@code tidemark-sync}, except for {@link #branch}.
 */
final class Attachment {
    private static final long IDLE_MILLIS = 10;

    /** The pause while a batch waits for the log, and between two writes. */
    private static final long BUSY_MILLIS = 2;

    private static final long RETRY_MILLIS_MIN = 20;
    private static final long RETRY_MILLIS_MAX = 500;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Context context;
    private final OwnStore store;
    private final Inbox inbox;
    private final Environment environment;
    private final Role role;
    private final Tidemark tidemark;
    private final Status status;
    private final ServedOffsets served;
    private final MasterProgress delays;
    private final MasterForecast forecast;
    private final Preloader preloader;
    private final ClaimAcquirer claimant;
    private final TableSaves saves;
    private final Takeover takeover;
    private final long startedNanos;

    /** The table's row when the term began. */
    private final TableState first;

    /** Whether the table is on a branch of this term. */
    private volatile boolean branched;

    /** Whether any offset was beyond its queue when the term began. */
    private boolean lowered;

    private Phase phase;

    /** What must follow an internal error before the next step. It calls RocketMQ too, so it stays until it has completed. */
    private @Nullable Runnable recovery;

    /** The last sequence number that an earlier publisher of this term used. */
    private long sequence;

    private long retryMillis = RETRY_MILLIS_MIN;
    private long countedNanos;
    private long prunedNanos;

    /** What a master that drops its publisher knows about Tidemark's offsets. */
    private enum Stored {
        /** They include all that the publisher has sent. */
        LATER,
        /** They are later, but too many have changed to tell which. */
        OVERFLOWED,
        /** They may be older, as after a restore. */
        UNKNOWN
    }

    Attachment(Context context, Role role, MasterTerm term, Tidemark tidemark, long logEnd) {
        this.context = context;
        this.store = context.store;
        this.inbox = context.inbox;
        this.environment = context.environment;
        this.role = role;
        this.tidemark = tidemark;
        this.status = term.status;
        this.served = term.served;
        this.delays = term.delays;
        this.forecast = term.forecast;
        this.preloader = term.preloader;
        this.claimant = new ClaimAcquirer(store, environment, role);
        this.saves = new TableSaves(store, context.control, environment, forecast);
        this.takeover = new Takeover(store, context.notices, context.succession, delays, preloader.standby());
        this.startedNanos = environment.nanos();
        this.countedNanos = startedNanos;
        this.prunedNanos = startedNanos;
        Origin origin = new Origin(store, logEnd, this::branch);
        this.first = origin.state;
        this.phase = new Starting(origin);
    }

    /** Moves the table to a branch of its own, so that Tidemark's offsets cannot seem to be later than its next change. */
    void branch() {
        if (!branched) {
            store.mark.branchDetached(first, environment.newId(), store.record.id());
            branched = true;
        }
    }

    long step() {
        recover();
        try {
            if (environment.nanos() - prunedNanos >= SECOND_NANOS) {
                prunedNanos = environment.nanos();
                served.prune();
            }
            long pauseMillis = phase.step();
            delays.report();
            context.notices.send(tidemark);
            return pauseMillis;
        } catch (IOException e) {
            status.diagnosis = Diagnosis.of(e);
            return retryLater(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            recovery = recovery == null ? phase::failed : recovery;
            store.attempts.run("recovering from an error", this::recover);
            throw e;
        }
    }

    private void recover() {
        if (recovery != null) {
            recovery.run();
            recovery = null;
        }
    }

    void finish(boolean flush) {
        phase.finish(flush);
        if (!flush) {
            // The term's last step may have applied a reset after the role had changed.
            inbox.resets.cancelHeld();
        }
    }

    private long retryLater(String cause) {
        phase.interrupted();
        claimant.interrupted();
        status.cause = cause;
        Long written = status.writtenNanos;
        if (environment.nanos() - (written == null ? startedNanos : written) >= Status.DETACHED_NANOS) {
            status.state = Status.State.DETACHED;
        }
        updateBacklog();
        long pause = retryMillis;
        retryMillis = Math.min(2 * retryMillis, RETRY_MILLIS_MAX);
        return pause;
    }

    private void updateBacklog() {
        if (environment.nanos() - countedNanos >= SECOND_NANOS) {
            countedNanos = environment.nanos();
            status.backlog = phase.countBacklog();
            if (status.backlog > 0) {
                // Pulls commit offsets even while the broker serves none.
                branch();
            }
        }
    }

    /** Goes back to merging, from the table as it is now. */
    private Origin mergeAgain() {
        forecast.published(null);
        store.touched.restart();
        inbox.resets.early.restart();
        branch();
        store.mark.advance();
        Origin origin = new Origin(store, store.log.end(), this::branch);
        phase = new Merging(origin);
        return origin;
    }

    /** The broker needs the claim and a merge. */
    private class Merging implements Phase {
        final Origin origin;

        Merging(Origin origin) {
            this.origin = origin;
        }

        @Override
        public int countBacklog() {
            return origin.table.countChanges() + origin.unsent.size();
        }

        @Override
        public long step() throws IOException {
            Set<String> deletedTopics = new HashSet<>(inbox.deletedTopics);
            MasterClaim before = tidemark.describeClaim();
            Evidence evidence = store.evidence(before, origin.state, origin.logEnd);
            if (evidence.isOfOtherCluster() && !claimant.holds(before)) {
                reportClash("cluster=" + store.broker.cluster() + " otherAddress=" + before.owner + " otherCluster="
                        + evidence.lineage.cluster);
                return stayOut("the broker name belongs to the cluster " + evidence.lineage.cluster);
            }
            if (before.token == 0 && tidemark.list("").rows.isEmpty()) {
                preloader.foundNothing();
            } else if (before.equals(MasterClaim.NONE) && evidence.facts.has(Fact.OBSERVER)) {
                context.notices.raise(Notice.FOREIGN_OFFSETS, "address=" + store.broker.address());
                return stayOut(
                        "Tidemark has imported positions of this broker; switch it to the full mode, or remove them with: tidemark brokers forget NAME --delete-positions");
            }
            if (!claimant.holds(before)) {
                takeover.saw(before);
            }
            MasterClaim claim = claimant.claim(tidemark, before);
            if (!claimant.holds(claim)) {
                return awaitClaim(claim, evidence);
            }
            // The previous holder may have written until the claim changed.
            StoredOffsets stored = new StoredOffsets(
                    tidemark, claim, claim.mark == 0 && !origin.isRetry ? 0 : origin.state.appliedRevision);
            boolean isOwn = claim.lineage.isEmpty() && claim.token == status.token;
            MasterClaim known = isOwn ? claim.with(origin.sentLineage, claim.logPosition) : claim;
            attach(stored, store.evidence(known, origin.state, origin.logEnd, stored.rows.values()));
            // After a crash, Tidemark's offsets are taken only if they descend from the saved table.
            saves.now();
            inbox.deletedTopics.removeAll(deletedTopics);
            return 0;
        }

        private long awaitClaim(MasterClaim claim, Evidence evidence) throws IOException {
            boolean isLoading = status.state == Status.State.LOADING;
            boolean isSilent = claimant.seemsSilent(claim);
            if (isLoading && isSilent) {
                status.watchNanos = claimant.awaitsSilentHolder() ? ClaimAcquirer.WATCHED_NANOS : 0;
                preloader.takeFromSilentHolder(origin, tidemark, evidence);
            }
            String cause = isSilent && (isLoading || claimant.awaitsSilentHolder())
                    ? "the broker first makes sure that the previous master, " + claim.owner + ", has stopped writing"
                    : whyFenced(claim);
            // A new master keeps delaying requests while it waits for a dead holder's claim to expire.
            if (isLoading && environment.nanos() - startedNanos < 2 * Status.DETACHED_NANOS) {
                status.cause = cause;
                updateBacklog();
                return 10 * IDLE_MILLIS;
            }
            if (evidence.log == Evidence.Log.OTHER && !claimant.awaitsSilentHolder()) {
                reportClash("otherAddress=" + claim.owner);
            }
            return stayOut(cause);
        }

        private String whyFenced(MasterClaim claim) {
            String holder = claim.owner.equals(store.broker.address())
                    ? "an earlier or second process at this broker's address"
                    : claim.owner;
            boolean areFixed = role.epoch == 0 && claim.masterEpoch() == 0;
            return "the broker name is claimed by " + holder + " with epoch=" + claim.masterEpoch()
                    + "; if that broker is not the master, stop it"
                    + (areFixed ? " and restart this broker" : ", and this broker takes over within a minute");
        }

        private void reportClash(String details) {
            context.notices.raise(Notice.NAME_CLASH, "address=" + store.broker.address() + " " + details);
            // If the other broker's claim is forgotten, its positions must not be taken for an import.
            store.mark.setMerged();
        }

        private long stayOut(String cause) {
            status.setFenced(cause);
            updateBacklog();
            return RETRY_MILLIS_MAX;
        }

        private void attach(StoredOffsets stored, Evidence evidence) {
            MasterClaim claim = stored.claim;
            delays.take(evidence);
            boolean timedOut = environment.nanos() - startedNanos - status.watchNanos >= context.attachTimeoutNanos;
            if (timedOut) {
                store.avoided.stopWaiting();
            }
            Merge merge = new Merge(store, inbox, context.notices, stored, evidence, origin, served);
            recovery = () -> {
                // The next merge must start from what this one has left, or it would move the consumers back again.
                phase.interrupted();
                branch();
                store.mark.setRevision(merge.appliedRevision);
                store.mark.renewAndAdvance(Stamps.bucketsOf(merge.unconfirmedResets()));
                mergeAgain().isRetry = true;
            };
            TableCopy copy = merge.run();
            if (context.control.changesOffsets) {
                store.attempts.run(
                        "restoring retry topics",
                        () -> store.broker
                                .catalog()
                                .restoreTopics(stored.rows.keySet(), evidence.lineage.topicDeletedPosition));
            }
            store.touched.stop();
            inbox.resets.early.stop();
            store.avoided.stopWaiting();
            preloader.merged(merge.report.outdated);
            takeover.merged(evidence, merge.report, served.hasTaken(), preloader.wasLate(), timedOut);
            // The merge may have replaced all such offsets before any consumer got one.
            lowered &= preloader.hasServedEarly() || !served.isEmpty();
            long branch = environment.newId();
            Version latest = store.mark.branchMerged(
                    branch, claim.mark, store.record.id(), merge.appliedRevision, merge.stamps());
            branched = true;
            List<String> unconfirmed = merge.unconfirmedResets();
            if (!unconfirmed.isEmpty()) {
                // Until a write confirms them, another master can receive the same resets under a later revision.
                // This table must not take them for new ones then.
                store.mark.renewAndAdvance(Stamps.bucketsOf(unconfirmed));
            }
            // On a log that lacks messages, consumers move back although no operator asked for it. A broker that has
            // the messages must not take that for progress.
            List<Version> ancestors = lowered ? Collections.emptyList() : merge.ancestors(latest);
            Version storedVersion = evidence.lineage.latest();
            if (ancestors.stream()
                    .anyMatch(each -> each.branch == storedVersion.branch && each.mark >= storedVersion.mark)) {
                store.mark.shareResetsWith(evidence.lineage);
            }
            phase = new Publishing(new Publisher(
                    context,
                    tidemark,
                    stored,
                    copy,
                    Math.max(sequence, claim.sequence),
                    new LineageWriter(store, claim, evidence, branch, ancestors),
                    delays::toPublish,
                    evidence.log == Evidence.Log.OTHER && !store.hasOffsets()));
            recovery = null;
            status.setAttached(claim.token);
            context.logger.info("attached " + role + " token=" + claim.token + " positions=" + copy.positions() + " "
                    + evidence + " loadMillis=" + TimeUnit.NANOSECONDS.toMillis(environment.nanos() - startedNanos));
        }
    }

    /** The queues may not list all messages yet. Once they do, consumers are protected from a short log, with or without Tidemark. */
    private final class Starting extends Merging {
        Starting(Origin origin) {
            super(origin);
        }

        @Override
        public long step() throws IOException {
            if (!store.log.isDispatched(origin.logEnd)) {
                return IDLE_MILLIS;
            }
            int beyond = served.lowerAll(origin.table, origin.logEnd);
            lowered = beyond > 0;
            phase = new Merging(origin);
            if (lowered && context.control.changesOffsets) {
                context.logger.warn(
                        "positions=" + beyond + " are beyond the end of their queues; their consumers will"
                                + " resume at that end. If the store is the wrong one, stop the broker and start it on the right one");
            }
            preloader.takeStandby(origin);
            return phase.step();
        }
    }

    /** A phase with a publisher. */
    private abstract class Attached implements Phase {
        final Publisher publisher;

        Attached(Publisher publisher) {
            this.publisher = publisher;
        }

        @Override
        public int countBacklog() {
            return publisher.countBacklog();
        }

        @Override
        public void failed() {
            publisher.recordResets();
            detach(Stored.UNKNOWN).isRetry = true;
        }

        @Override
        public void finish(boolean flush) {
            if (!flush) {
                publisher.stop();
            }
        }

        /** Applies a watch response. Returns false if all offsets must be loaded again instead. */
        boolean apply(RowPage page) {
            // Revisions go back if Tidemark was restored from a backup.
            if (page.revision < publisher.appliedRevision()) {
                detach(Stored.UNKNOWN);
                return false;
            }
            if (page.relist) {
                publisher.distrustRecentWrites();
                // Every offset in Tidemark counts as later, except over the changes that have not been sent.
                detach(Stored.OVERFLOWED).sentLineage = publisher.published().lineage;
                return false;
            }
            page.rows.forEach(
                    row -> Rows.positions(row).keySet().forEach(queueId -> served.remove(row.key(), queueId)));
            publisher.apply(page);
            if (context.control.changesOffsets && page.rows.stream().anyMatch(Row::replace)) {
                // Tidemark holds a reset until a consumer has it, but forgets a delete with the next write.
                saves.now();
            }
            return true;
        }

        /** Drops the publisher, and prepares the next merge. */
        Origin detach(Stored stored) {
            interrupted();
            Origin origin = mergeAgain();
            sequence = publisher.sequence();
            origin.unsent.putAll(publisher.stop());
            // After an overflow, Tidemark acknowledges marks without storing them.
            long mark = stored == Stored.OVERFLOWED ? Version.FIRST_MARK : publisher.durableMark();
            if (stored != Stored.UNKNOWN && mark != 0) {
                origin.state = origin.state.preceding(new Version(origin.state.version.branch, mark));
            }
            return origin;
        }
    }

    /** A request has failed. The publisher continues if the claim is still its own. */
    private final class Reconnecting extends Attached {
        Reconnecting(Publisher publisher) {
            super(publisher);
        }

        @Override
        public long step() throws IOException {
            Set<String> deletedTopics = new HashSet<>(inbox.deletedTopics);
            MasterClaim claim = tidemark.describeClaim();
            if (!claimant.holds(claim) || !publisher.isCurrent(claim)) {
                // A higher token is a later master's. A lower one is from a backup.
                detach(claim.token > status.token ? Stored.LATER : Stored.UNKNOWN);
                return 0;
            }
            publisher.reconnected(claim);
            // Tidemark's changes go first, so that they are not mistaken for being newer than the broker's backlog.
            if (apply(tidemark.watch(publisher.appliedRevision(), 0))) {
                inbox.deletedTopics.removeAll(deletedTopics);
                phase = new Publishing(publisher);
            }
            return 0;
        }
    }

    /** The publisher sends the broker's changes, and a watch receives those that are made in Tidemark. */
    private final class Publishing extends Attached {
        private final Environment.Watch watch;

        /** Is read again with each mark while it has no lineage, because nodes of 0.8.0 below format level 5 drop that in silence. */
        private MasterClaim described = publisher.claim;

        Publishing(Publisher publisher) {
            super(publisher);
            this.watch = environment.watch(context.connect(), publisher.appliedRevision());
        }

        @Override
        public void interrupted() {
            watch.close();
            phase = new Reconnecting(publisher);
        }

        @Override
        public void finish(boolean flush) {
            try {
                if (flush) {
                    // A copy of the store from before the stop must not pass for the result of a crash.
                    store.record.recordSave(store.mark.read().version.mark);
                    publisher.flush();
                }
            } catch (IOException e) {
                context.logger.warn("the last changes are only in the broker's own file: " + e.getMessage());
            } finally {
                watch.close();
                super.finish(flush);
            }
        }

        @Override
        public long step() throws IOException {
            // Reconnecting reads all changes up to a topic's deletion.
            boolean reconnects = !inbox.deletedTopics.isEmpty();
            RowPage page = reconnects ? null : watch.poll();
            // A watch needs no claim, so a reset may be meant for a master that has replaced this one.
            if (reconnects
                    || (page != null
                            && page.rows.stream().anyMatch(Rows::isReset)
                            && !claimant.holds(tidemark.describeClaim()))) {
                interrupted();
                return 0;
            }
            if (page != null && !apply(page)) {
                return 0;
            }
            saves.ifDue();
            if (lowered) {
                // An offset from beyond its queue can come to depend on new messages without changing.
                publisher.renewCheckpoint();
            }
            boolean written = publisher.step();
            status.backlog = publisher.batchSize();
            if (written) {
                status.writtenNanos = environment.nanos();
                status.skipped = publisher.skipped.count();
                status.skippedGroups = publisher.skipped.groups();
                status.setAttached(status.token);
                retryMillis = RETRY_MILLIS_MIN;
                if (described.lineage.isEmpty() && described.mark < publisher.durableMark()) {
                    described = tidemark.describeClaim();
                }
                forecast.published(described.lineage.isEmpty() ? described : publisher.published());
            } else if (publisher.hasBatch()) {
                updateBacklog();
            }
            return !publisher.hasBatch() ? publisher.pauseMillis() : written ? 0 : BUSY_MILLIS;
        }
    }
}
