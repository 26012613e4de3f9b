package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.journal.StandbyJournal;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.DeletedTopics;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.WaitingCommit;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.SkippedPositions;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.Term;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The term of a slave. It keeps a {@link Standby} for its promotion. Clients query and commit offsets on a slave while its master
 * is down, and the slave passes those commits on. It never sends its table, which is an old copy of the master's.
 */
public final class SlaveTerm extends Term {
    private static final long RETRY_MILLIS = 500;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long the master must not have written before commits are passed on. A live master writes every second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final String ONLY_FORWARD = "this broker is a slave, and can only move a position forward that is"
            + " not held, over messages that the master has too; commit on the master";

    private final StandbyJournal journal;
    private final Standby standby;
    private final Follower follower;
    private final SlaveQueries queries;
    private final ServedResets resets;

    /** The end of the log when the broker became a slave. */
    private final long firstLogEnd;

    /** The commits that have not been passed on: row name to queue id to offset. */
    private final Map<String, SortedMap<Integer, Long>> commits = new HashMap<>();

    /** The log that those commits refer to. */
    private Checkpoint committedLog = new Checkpoint(0, 0);

    private final List<WaitingCommit> waiters = new ArrayList<>();

    private final SkippedPositions skipped;
    private final MasterCopies copies;

    private @Nullable MasterClaim claim;

    private long polledNanos;
    private long claimChangedNanos;
    private long checkedNanos;

    /** @param earlier the standby of an earlier term or process, whose state serves until the log proves a newer one */
    public SlaveTerm(Context context, @Nullable Standby earlier, StandbyJournal journal) {
        super(context, new Status(Status.State.SLAVE, 0));
        this.journal = journal;
        this.firstLogEnd = context.store.log.end();
        this.skipped = new SkippedPositions(context.logger, context.notices);
        this.standby = new Standby(context.store, context.environment, earlier == null ? null : earlier.state());
        this.follower = new Follower(context.environment, context.connect(), standby);
        this.resets = new ServedResets(standby, context.inbox.commits);
        this.queries = new SlaveQueries(context.store, context.notices, standby, served, resets);
        this.copies = new MasterCopies(context.store, context.control, context.environment, context.logger, standby);
        this.checkedNanos = context.environment.nanos();
        context.store.record.setSlave();
        context.inbox.resets.early.setSlave(resets);
    }

    @Override
    public void beforeChange(String row) {
        copies.beforeCommit(row);
    }

    /** The save may follow a copy of the master's offsets. */
    @Override
    public void saving() {
        copies.check();
    }

    @Override
    public void rehearse(Rehearsal rehearsal) {
        if (!follower.lastingFailure().isEmpty()) {
            rehearsal.addFailure(follower.diagnosis(), follower.lastingFailure());
        }
        copies.check();
        SlaveForecast.rehearse(context.store, standby, firstLogEnd, rehearsal);
    }

    /** Reads the position from Tidemark into {@link #served}, unless Tidemark is unreachable or too many lookups are waiting. */
    @Override
    public @Nullable Predicate<Runnable> workBefore(String row, int queueId) {
        if (!RowNames.isReplicated(row) || !RowNames.isStorable(row)) {
            return null;
        }
        copies.check();
        return done -> queries.add(row, queueId, done, status.cause.isEmpty());
    }

    @Override
    public void committed(String row, int queueId) {
        super.committed(row, queueId);
        standby.committed(row, queueId);
    }

    @Override
    public void starting(String row, int queueId) {
        Long later = served.get(row, queueId);
        synchronized (standby) {
            StoredState state = context.control.changesOffsets ? null : standby.state();
            later = state == null ? later : Rows.offset(state.rows.get(row), queueId);
        }
        if (later != null) {
            Long own = context.store.ownOffset(row, queueId);
            long repeats = context.store.log.repeats(RowNames.topic(row), queueId, own, later);
            context.store.avoided.offerOnce(row, queueId, repeats);
            super.starting(row, queueId);
        }
    }

    /** A slave follows no change that was made in Tidemark. */
    @Override
    public void deletedTopic(String topic) {}

    @Override
    public Standby standby() {
        return standby;
    }

    /** Waits for Tidemark's next change. */
    @Override
    public long follow() {
        long pauseMillis = follower.step();
        StoredState state = standby.state();
        status.standbyRevision = state == null ? FeedPage.NO_REVISION : state.revision;
        status.standbyFailure = follower.failure();
        copies.relate();
        journal.recordIfDue(standby);
        return pauseMillis;
    }

    @Override
    public long step() {
        takeCommits();
        standby.sampleLog(claim, polledNanos);
        if (copies.isBlank()) {
            // The log can prove a state at any time, and the first commit must find the table related to it.
            copies.relate();
        }
        if (context.environment.nanos() - checkedNanos >= POLL_NANOS) {
            checkedNanos = context.environment.nanos();
            copies.check();
            served.prune();
        }
        if (copies.takeNewlyTrusted() && context.store.broker.files().hasOffsetFile()) {
            // The slave saved the copy before it was trusted.
            context.control.save(BrokerOffsets::persist);
        }
        try {
            queries.serve(
                    tidemark,
                    this::currentClaim,
                    (row, queueId) -> commits.getOrDefault(row, Collections.emptySortedMap())
                            .containsKey(queueId));
            MasterClaim current = pollClaim(false);
            if (context.environment.nanos() - claimChangedNanos >= SILENCE_NANOS) {
                passCommits(current);
            }
            context.notices.send(tidemark);
            status.cause = "";
            return IDLE_MILLIS;
        } catch (IOException e) {
            if (e instanceof RejectedException && ((RejectedException) e).isFenced()) {
                // A master has returned since the last poll. Tidemark is reachable, so queries must keep waiting for
                // it.
                polledNanos = context.environment.nanos() - POLL_NANOS;
                return IDLE_MILLIS;
            }
            status.cause = String.valueOf(e.getMessage());
            queries.release();
            failWaiters(status.cause + "; commit again later");
            return RETRY_MILLIS;
        } finally {
            status.backlog = commits.values().stream().mapToInt(Map::size).sum();
        }
    }

    private void takeCommits() {
        Commits.Taken taken = context.inbox.commits.take();
        waiters.addAll(taken.waiters);
        if (!commits.isEmpty() && committedLog.isLostFrom(context.store.log)) {
            commits.clear();
            failWaiters("this broker is a slave, and its log was truncated; commit on the master");
            return;
        }
        if (!taken.positions.isEmpty()) {
            committedLog = Checkpoint.of(context.store.log, context.store.log.end());
        }
        taken.positions.forEach((row, queueIds) -> {
            for (int queueId : queueIds) {
                Long offset = context.store.ownOffset(row, queueId);
                if (offset != null && queueId >= 0) {
                    commits.computeIfAbsent(row, name -> new TreeMap<>()).put(queueId, offset);
                }
            }
        });
    }

    private MasterClaim pollClaim(boolean now) throws IOException {
        MasterClaim before = claim;
        long startNanos = context.environment.nanos();
        if (before != null && !now && status.cause.isEmpty() && startNanos - polledNanos < POLL_NANOS) {
            return before;
        }
        MasterClaim current = tidemark.describeClaim();
        boolean written = before != null && (current.token != before.token || current.sequence != before.sequence);
        if (before == null || current.token != before.token) {
            copies.claimed(before == null ? Lineage.EMPTY : Lineage.parse(before.lineage));
        }
        if (before != null) {
            copies.polled(written && current.mark > before.mark, polledNanos);
        }
        if (before != null && current.mark > before.mark) {
            copies.marked(current.mark, polledNanos);
        }
        claim = current;
        polledNanos = startNanos;
        if (before == null || written) {
            claimChangedNanos = context.environment.nanos();
        }
        if (written) {

            // Passing these on could undo a reset that the master has made since.
            commits.clear();
            resets.clear();
            failWaiters("this broker is a slave, and its master is alive; commit on the master");
        }
        if (written && current.token != Objects.requireNonNull(before).token) {
            queries.masterReturned();
            context.inbox.resets.early.restart();
        }
        return current;
    }

    private MasterClaim currentClaim() throws IOException {
        MasterClaim current = pollClaim(true);
        copies.check();
        return current;
    }

    private void passCommits(MasterClaim polled) throws IOException {

        if (commits.isEmpty() && waiters.isEmpty()) {
            return;
        }
        Map<String, Map<Integer, Long>> own = new HashMap<>();
        waiters.forEach(waiter -> own.computeIfAbsent(waiter.row, this::takenRow));
        Evidence evidence = context.store.evidence(polled);
        commits.keySet().removeIf(row -> !queries.mayPassOn(row, evidence.lineage));
        StoredState proven = standby.state();
        if (evidence.log == Evidence.Log.SHORT
                && proven != null
                && proven.lineage.latest().branch == evidence.lineage.latest().branch) {
            // This slave lags behind the same master. Its offsets mean the same there, unless the topic was created
            // again.
            commits.keySet().removeIf(row -> !proven.lineage.stamps.agree(evidence.lineage.stamps, Stamps.bucket(row)));
        } else if ((evidence.log != Evidence.Log.SAME && evidence.log != Evidence.Log.UNKNOWN)
                || evidence.isOfOtherCluster()) {
            commits.clear();
            failWaiters(
                    "this broker is a slave, and Tidemark has no offsets that refer to its log; commit on the master");
        }
        dropCommitsOfOldMessages(evidence.lineage.deletedTopics);
        long provenEnd = standby.provenEnd(evidence);
        commits.forEach((row, positions) -> positions.replaceAll(
                (queueId, offset) -> context.store.log.clamp(RowNames.topic(row), queueId, offset, provenEnd)));
        MasterClaim current = polled;
        for (MasterClaim next; (next = resets.release(tidemark, current, commits.keySet())) != null; ) {
            // The next poll must not take this write for the master's.
            current = next;
            claim = current;
        }
        ServedResets.dropOverToolResets(tidemark, current, commits);
        List<Row> rows = new ArrayList<>();
        commits.forEach((row, positions) -> rows.add(Rows.of(row, false, positions)));
        while (!rows.isEmpty()) {
            List<Row> request = Rows.firstRequest(rows);
            skipped.record(
                    request, tidemark.advance(current.token, current.sequence, SkippedPositions.sendable(request)));
            request.forEach(row -> commits.remove(row.key()));
            rows.subList(0, request.size()).clear();
            status.writtenNanos = context.environment.nanos();
            status.skipped = skipped.count();
        }
        for (WaitingCommit waiter : waiters) {
            respond(waiter, new HashMap<>(Objects.requireNonNull(own.get(waiter.row))));
        }
        waiters.clear();
    }

    /** Returns a row of the broker's table, with the offsets that were taken for passing on. */
    private Map<Integer, Long> takenRow(String row) {
        Map<Integer, Long> taken = Rows.valid(context.store.offsets.rows().get(row));
        taken.putAll(commits.getOrDefault(row, Collections.emptySortedMap()));
        return taken;
    }

    /** Tidemark ignores a smaller offset and a held position without a rejection, so the result is read back. */
    private void respond(WaitingCommit waiter, Map<Integer, Long> own) throws IOException {
        // A smaller offset may be from a copy of the master's table.
        own.computeIfPresent(waiter.queueId, (queueId, offset) -> offset < waiter.offset ? null : offset);
        waiter.decide(
                storedRow(waiter.row),
                own,
                queueId -> skipped.reasons(waiter.row).getOrDefault(queueId, ONLY_FORWARD));
    }

    /**
     * Drops the commits that pass a message from before their topic's deletion. A slave can keep a deleted topic's queues, and its offsets
     * would then skip the messages of the master's new topic.
     */
    private void dropCommitsOfOldMessages(DeletedTopics deleted) throws IOException {
        for (String row : new ArrayList<>(commits.keySet())) {
            long deletedPosition = deleted.lastOf(row);
            if (deletedPosition == 0) {
                continue;
            }
            Map<Integer, Long> stored = storedRow(row);
            commits.computeIfPresent(row, (name, positions) -> {
                positions
                        .entrySet()
                        .removeIf(commit -> context.store.log.clamp(
                                        RowNames.topic(row), commit.getKey(), commit.getValue(), deletedPosition)
                                > stored.getOrDefault(commit.getKey(), 0L));
                return positions.isEmpty() ? null : positions;
            });
        }
    }

    private SortedMap<Integer, Long> storedRow(String row) throws IOException {
        List<Row> rows = tidemark.row(row).rows;
        return Rows.positions(rows.isEmpty() ? null : rows.get(0));
    }

    private void failWaiters(String reason) {
        waiters.forEach(waiter -> waiter.fail(reason));
        waiters.clear();
    }

    @Override
    public void abort() {
        context.inbox.resets.early.setSlave(null);
        // The next term reads the table's trust at once.
        copies.close();
        standby.close();
        StoredState state = standby.state();
        if (state != null) {
            context.store.mark.setFollowed(state.lineage);
        }
        follower.close();
        super.abort();
    }

    @Override
    public void finish(boolean flush) {
        super.finish(flush);
        follower.close();
        queries.release();
        failWaiters("the broker's role changed; commit again on the master");
        if (flush) {
            journal.record(standby);
        }
    }
}
