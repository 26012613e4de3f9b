package io.tidemark.broker.sync;

import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The term of a slave. Clients query and commit offsets on a slave while its master is down. The slave then looks each
 * queried offset up in Tidemark, and passes commits on. It never sends its table, which is an old copy of the master's.
 */
final class SlaveTerm implements Term {
    private static final long IDLE_MILLIS = 10;
    private static final long RETRY_MILLIS = 500;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long the master must not have written before commits are passed on. A live master writes every second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int LOOKUPS_MAX = 4_096;

    private final Context context;
    private final Tidemark tidemark;
    private final Status status = new Status(Status.State.SLAVE, 0);
    private final BlockingQueue<Lookup> lookups = new ArrayBlockingQueue<>(LOOKUPS_MAX);

    /** The commits that have not been passed on: row name to queue id to offset. */
    private final Map<String, SortedMap<Integer, Long>> commits = new HashMap<>();

    private final List<Commits.Waiter> waiters = new ArrayList<>();

    private final SkippedPositions skipped;
    private final ServedOffsets served;
    private final MasterCopies copies;
    /**
     * The rows whose consumers may have started ahead of Tidemark's offsets, from this slave's old copy. Passing their commits
     * on could undo a reset.
     */
    private final Set<String> unconfirmedRows = ConcurrentHashMap.newKeySet();

    private @Nullable Claim claim;

    /** The end of this slave's log when it first saw the claim's token. */
    private long logEndAtClaim;

    private long polledNanos;
    private long claimChangedNanos;
    private long checkedNanos;

    /** A request that waits until its position has been looked up. */
    private static final class Lookup {
        final String row;
        final int queueId;
        final Runnable done;

        Lookup(String row, int queueId, Runnable done) {
            this.row = row;
            this.queueId = queueId;
            this.done = done;
        }
    }

    SlaveTerm(Context context) {
        this.context = context;
        this.tidemark = context.connect();
        this.skipped = new SkippedPositions(context.logger, context.notices);
        this.served = new ServedOffsets(context);
        this.copies = new MasterCopies(context);
        this.checkedNanos = context.nanos();
    }

    @Override
    public Status status() {
        return status;
    }

    @Override
    public ServedOffsets served() {
        return served;
    }

    @Override
    public void beforeChange(String row) {
        copies.beforeCommit(row);
    }

    /** Checks whether the slave has copied its master's offsets. Thread-safe. */
    void checkForCopy() {
        copies.check();
    }

    /**
     * Schedules reading a position from Tidemark into {@link #served}. Returns false, and does not run {@code done}, if
     * Tidemark is unreachable or too many lookups are waiting. Thread-safe.
     */
    boolean lookUp(String row, int queueId, Runnable done) {
        boolean scheduled = status.cause.isEmpty() && lookups.offer(new Lookup(row, queueId, done));
        if (!scheduled) {
            unconfirmedRows.add(row);
        }
        return scheduled;
    }

    @Override
    public long step() {
        takeCommits();
        if (context.nanos() - checkedNanos >= POLL_NANOS) {
            checkedNanos = context.nanos();
            copies.check();
            served.prune();
        }
        if (copies.takeVouched() && !context.observes && context.broker.files().hasOffsetFile()) {
            // The slave saved the copy before it was trusted.
            context.offsets.persist();
        }
        try {
            serveLookups();
            Claim current = pollClaim(false);
            if (context.nanos() - claimChangedNanos >= SILENCE_NANOS) {
                passCommits(current);
            }
            context.notices.send(tidemark);
            status.cause = "";
            return IDLE_MILLIS;
        } catch (IOException e) {
            status.cause = String.valueOf(e.getMessage());
            releaseLookups();
            failWaiters(status.cause);
            return RETRY_MILLIS;
        } finally {
            status.backlog = commits.values().stream().mapToInt(Map::size).sum();
        }
    }

    private void takeCommits() {
        Commits.Taken taken = context.commits.take();
        waiters.addAll(taken.waiters);
        taken.positions.forEach((row, queueIds) -> {
            for (int queueId : queueIds) {
                Long offset = context.ownOffset(row, queueId);
                if (offset != null && queueId >= 0) {
                    commits.computeIfAbsent(row, name -> new TreeMap<>()).put(queueId, offset);
                }
            }
        });
    }

    private Claim pollClaim(boolean now) throws IOException {
        Claim before = claim;
        long startNanos = context.nanos();
        if (before != null && !now && status.cause.isEmpty() && startNanos - polledNanos < POLL_NANOS) {
            return before;
        }
        Claim current = tidemark.describeClaim();
        boolean written = before != null && (current.token != before.token || current.sequence != before.sequence);
        if (before == null || current.token != before.token) {
            logEndAtClaim = context.log.end();
            copies.claimed(before == null ? Lineage.EMPTY : Lineage.parse(before.lineage));
        }
        if (before != null) {
            copies.polled(written && current.mark > before.mark, polledNanos);
        }
        claim = current;
        polledNanos = startNanos;
        if (before == null || written) {
            claimChangedNanos = context.nanos();
        }
        if (written) {

            // Passing these on could undo a reset that the master has made since.
            commits.clear();
            failWaiters("this broker is a slave, and its master is alive; commit on the master");
        }
        if (written && current.token != Objects.requireNonNull(before).token) {
            unconfirmedRows.clear();
        }
        return current;
    }

    private Evidence evidence(Claim current) {
        return context.evidence(current, context.mark.read(), context.log.end());
    }

    private void serveLookups() throws IOException {
        if (lookups.isEmpty()) {
            return;
        }
        List<Lookup> waiting = new ArrayList<>(lookups);
        Map<String, List<Row>> read = new HashMap<>();
        for (Lookup lookup : waiting) {
            if (!read.containsKey(lookup.row)) {
                read.put(lookup.row, tidemark.row(lookup.row).rows);
            }
        }
        // The lineage is read after the rows, so that it covers them.
        Claim current = pollClaim(true);
        copies.check();
        Evidence evidence = evidence(current);
        for (Lookup lookup : waiting) {
            serve(lookup, Objects.requireNonNull(read.get(lookup.row)), evidence);
            lookups.remove(lookup);
            lookup.done.run();
        }
    }

    /** @param rows Tidemark's row, or none */
    private void serve(Lookup lookup, List<Row> rows, Evidence evidence) {
        Row row = rows.isEmpty() ? null : rows.get(0);
        Long stored = Rows.positions(row).get(lookup.queueId);
        Long own = context.ownOffset(lookup.row, lookup.queueId);
        // A slave cannot release a reset, so the next master would repeat whatever a consumer replays here.
        boolean usable = evidence.log != Decision.Log.UNCLAIMED && (own == null || !Rows.isHeld(row, lookup.queueId));
        Long taken = stored == null || !usable || !evidence.decide(lookup.row).takes(own, stored)
                ? null
                : evidence.provenOffset(lookup.row, lookup.queueId, stored, Long.MAX_VALUE);
        if (taken != null) {
            long resumed = context.log.resumeAt(RowNames.topic(lookup.row), lookup.queueId, taken, Long.MAX_VALUE);
            served.put(lookup.row, lookup.queueId, own, resumed);
            return;
        }
        served.remove(lookup.row, lookup.queueId);
        boolean committedHere =
                commits.getOrDefault(lookup.row, new TreeMap<>()).containsKey(lookup.queueId);
        boolean mayBeAhead = own == null ? stored != null : stored == null || own > stored;
        if (mayBeAhead && !committedHere) {
            unconfirmedRows.add(lookup.row);
        }
    }

    private void passCommits(Claim current) throws IOException {
        commits.keySet().removeAll(unconfirmedRows);
        if (commits.isEmpty() && waiters.isEmpty()) {
            return;
        }
        Evidence evidence = evidence(current);
        if (evidence.log != Decision.Log.SAME || evidence.isOfOtherCluster()) {
            commits.clear();
            failWaiters("this broker is a slave, and Tidemark has no offsets that refer to its log");
        }
        if (context.log.end() == logEndAtClaim) {
            // Nothing has come from the claim's holder, whose log may have other messages after its checkpoint.
            commits.forEach((row, positions) -> positions.replaceAll((queueId, offset) ->
                    context.log.clamp(RowNames.topic(row), queueId, offset, evidence.provenPosition)));
        }
        List<Row> rows = new ArrayList<>();
        commits.forEach((row, positions) -> rows.add(Rows.of(row, false, positions)));
        while (!rows.isEmpty()) {
            List<Row> request = Rows.firstRequest(rows);
            skipped.record(
                    request, tidemark.advance(current.token, current.sequence, SkippedPositions.sendable(request)));
            request.forEach(row -> commits.remove(row.key()));
            rows.subList(0, request.size()).clear();
            status.writtenNanos = context.nanos();
            status.skipped = skipped.count();
        }
        // Tidemark ignores a smaller offset and a held position without a rejection, so the result is read back.
        for (Commits.Waiter waiter : waiters) {
            Long own = context.ownOffset(waiter.row, waiter.queueId);
            if (skipped.has(waiter.row, waiter.queueId)) {
                waiter.skip();
            } else if (own != null && own.equals(storedRow(waiter.row).get(waiter.queueId))) {
                waiter.succeed();
            } else {
                waiter.fail("this broker is a slave, and can only move a position forward that is not held");
            }
        }
        waiters.clear();
    }

    private SortedMap<Integer, Long> storedRow(String row) throws IOException {
        List<Row> rows = tidemark.row(row).rows;
        return Rows.positions(rows.isEmpty() ? null : rows.get(0));
    }

    private void failWaiters(String reason) {
        waiters.forEach(waiter -> waiter.fail(reason));
        waiters.clear();
    }

    private void releaseLookups() {
        for (Lookup lookup = lookups.poll(); lookup != null; lookup = lookups.poll()) {
            unconfirmedRows.add(lookup.row);
            lookup.done.run();
        }
    }

    @Override
    public void abort() {
        // The next term reads the table's trust at once.
        copies.check();
        tidemark.close();
    }

    @Override
    public void finish(boolean flush) {
        tidemark.close();
        releaseLookups();
        failWaiters("the broker's role changed");
    }
}
