package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.Facts;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.ToolResets;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offsets that a slave serves while its master is down: first in the standby state, and then in Tidemark, which may have
 * later ones. {@link #serve} and {@link #release} belong to the thread {@code tidemark-sync}; the rest is thread-safe.
 */
final class SlaveQueries {
    private static final int WAITING_MAX = 4_096;
    private static final int UNCHECKED_MAX = 64;

    private final OwnStore store;
    private final Notices notices;
    private final Standby standby;
    private final ServedOffsets served;
    private final ServedResets resets;
    private final BlockingQueue<Query> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

    /**
     * The rows whose consumers have started without Tidemark's latest state, with the stamps of the state that they did not start
     * ahead of, if any. Passing their commits on could undo a later reset.
     */
    private final Map<String, Stamps> unconfirmedRows = new ConcurrentHashMap<>();

    /** The first queries that were served without Tidemark, until they are checked against it. */
    private final BlockingQueue<Query> unchecked = new ArrayBlockingQueue<>(UNCHECKED_MAX);

    /** A request that waits until its position has been looked up. */
    private static final class Query {
        final String row;
        final int queueId;
        final Runnable done;

        /** The stamps of the standby state, if the consumer would not start ahead of it. */
        Stamps stamps = Stamps.NONE;

        /** The offset that the consumer got, once it is served. */
        long offset;

        Query(String row, int queueId, Runnable done) {
            this.row = row;
            this.queueId = queueId;
            this.done = done;
        }
    }

    /** Reads the claim. */
    interface Claims {
        MasterClaim read() throws IOException;
    }

    SlaveQueries(OwnStore store, Notices notices, Standby standby, ServedOffsets served, ServedResets resets) {
        this.store = store;
        this.notices = notices;
        this.standby = standby;
        this.served = served;
        this.resets = resets;
    }

    /** Returns false, and does not run {@code done}, if the query need not or cannot wait for Tidemark. */
    boolean add(String row, int queueId, Runnable done, boolean isReachable) {
        Query query = new Query(row, queueId, done);
        synchronized (standby) {
            StoredState state = standby.state();
            if (state != null && resolve(query, state.rows.get(row), store.evidence(state.claim))) {
                query.stamps = state.lineage.stamps;
            }
        }
        boolean waits = isReachable && waiting.offer(query);
        if (!waits) {
            servedAlone(query);
        }
        return waits;
    }

    /** @param isUnsent whether a position has a commit that was made on this slave and not passed on yet */
    void serve(Tidemark tidemark, Claims claims, BiPredicate<String, Integer> isUnsent) throws IOException {
        if (waiting.isEmpty() && unchecked.isEmpty()) {
            return;
        }
        List<Query> queries = new ArrayList<>(waiting);
        List<Query> past = new ArrayList<>(unchecked);
        Map<String, Row> rows = new HashMap<>();
        for (String name : Stream.concat(queries.stream(), past.stream())
                .map(query -> query.row)
                .collect(Collectors.toSet())) {
            StoredOffsets.collect(tidemark.row(name).rows, rows);
        }
        // The lineage is read after the rows, so that it covers them.
        Evidence evidence = store.evidence(claims.read());
        for (Query query : queries) {
            boolean keepsStandby = !evidence.isComplete() && !query.stamps.equals(Stamps.NONE);
            if ((keepsStandby || !resolve(query, rows.get(query.row), evidence))
                    && !isUnsent.test(query.row, query.queueId)) {
                unconfirmed(query);
            }
            query.offset = servedOffset(query);
            report(evidence.objection(), query, rows.get(query.row), evidence);
            waiting.remove(query);
            query.done.run();
        }
        for (Query query : past) {
            if (unchecked.remove(query)) {
                report(Notice.LATE_LOAD, query, rows.get(query.row), evidence);
            }
        }
    }

    /** Sets the offset to serve. Returns false if the consumer may start ahead of the stored offset. */
    private boolean resolve(Query query, @Nullable Row row, Evidence evidence) {
        Long stored = Rows.offset(row, query.queueId);
        Long own = store.ownOffset(query.row, query.queueId);
        boolean isHeld = Rows.isHeld(row, query.queueId);
        Long taken = null;
        synchronized (standby) {
            // A slave cannot release a reset that no master has received, so it serves only one that it has copied.
            if (stored != null && evidence.log != Evidence.Log.UNCLAIMED && (own == null || !isHeld)) {
                Facts facts =
                        new Comparison(evidence, standby.witness).facts(query.row, query.queueId, own, stored, false);
                Long proven = evidence.provenOffset(query.row, query.queueId, stored, standby.provenEnd(evidence));
                taken = Decision.of(facts.provenTo(proven)).offset();
            }
            boolean waits = isHeld
                    || ToolResets.in(evidence.claim.lineage).waitingIn(row).containsKey(query.queueId);
            if (waits && stored != null && stored.equals(taken == null ? own : taken)) {
                resets.offer(query.row, query.queueId, stored, evidence.lineage);
            }
        }
        if (taken != null) {
            served.put(
                    query.row,
                    query.queueId,
                    own,
                    store.log.resumeAt(RowNames.topic(query.row), query.queueId, taken, Long.MAX_VALUE));
            return true;
        }
        served.remove(query.row, query.queueId);
        return own == null ? stored == null : stored != null && own <= stored;
    }

    /** Raises a notice if the consumer gets messages again that Tidemark's offset has passed. */
    private void report(Notice notice, Query query, @Nullable Row row, Evidence evidence) {
        Long stored = Rows.offset(row, query.queueId);
        if (stored == null
                || Rows.isHeld(row, query.queueId)
                || evidence.log == Evidence.Log.UNCLAIMED
                || (evidence.facts.has(Fact.UP_TO_DATE) && evidence.isComplete())) {
            return;
        }
        long repeated =
                store.log.resumeAt(RowNames.topic(query.row), query.queueId, stored, Long.MAX_VALUE) - query.offset;
        if (repeated > 0) {
            notices.raise(notice, "row=" + query.row + " repeated=" + repeated + " slave=" + store.broker.address());
        }
    }

    private long servedOffset(Query query) {
        Long substitute = served.get(query.row, query.queueId);
        Long offset = substitute != null ? substitute : store.ownOffset(query.row, query.queueId);
        return offset == null ? 0 : offset;
    }

    private void servedAlone(Query query) {
        unconfirmed(query);
        query.offset = servedOffset(query);
        unchecked.offer(query);
        if (!standby.hasFollowed()) {
            // By the time that Tidemark responds, a new master may have overwritten the offsets to compare with.
            notices.raise(Notice.LATE_LOAD, "row=" + query.row + " slave=" + store.broker.address());
        }
    }

    private void unconfirmed(Query query) {
        unconfirmedRows.merge(query.row, query.stamps, Stamps::sharedWith);
    }

    /** Whether a row's commits can undo none of the resets that Tidemark's offsets include. */
    boolean mayPassOn(String row, Lineage latest) {
        Stamps started = unconfirmedRows.get(row);
        return started == null || started.agree(latest.stamps, Stamps.bucket(row));
    }

    /** Reports a new master, from which consumers start again. */
    void masterReturned() {
        unconfirmedRows.clear();
    }

    /** Lets the waiting queries go on without Tidemark. */
    void release() {
        for (Query query = waiting.poll(); query != null; query = waiting.poll()) {
            servedAlone(query);
            query.done.run();
        }
    }
}
