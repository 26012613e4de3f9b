package io.tidemark.broker.sync;

import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Rejection;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One broker's positions and claim in memory, following docs/reference/broker-protocol.md. Lists one row per page. */
final class FakeTidemark {
    private static final int WHOLE_ROW = -1;

    private record Key(String row, int queueId) {}

    private final NavigableMap<String, SortedMap<Integer, Long>> rows = new TreeMap<>();
    private final Set<Key> held = new HashSet<>();
    private final Map<Key, Long> unseen = new HashMap<>();
    private Claim claim = new Claim(0, 0, 0, 0, 0, 0, 0, 0, 0, "", false, "");
    private long revision;
    private long overflow;

    final List<String> notices = new CopyOnWriteArrayList<>();

    /** The admins' changes, and the rewinds and deletes of ordinary writes. */
    final List<String> events = new CopyOnWriteArrayList<>();

    /** Whether the next write of an admin's change is applied, but gets no response. */
    volatile boolean losesResponse;

    /** If set, the next write of an admin's change gets no response, and arrives just before the write after it. */
    volatile boolean delaysWrite;

    volatile boolean rejectsAdminChanges;
    private @Nullable Write delayed;

    volatile boolean down;
    volatile boolean keepsLineages = true;
    volatile boolean hasFeed = true;
    /** The number of writes that still succeed. */
    volatile int writesLeft = Integer.MAX_VALUE;

    volatile long idleMillis;
    volatile String rejectedRow = "";

    /** While set, long polls return nothing, so that writes cross the changes that they would deliver. */
    volatile boolean watchDelayed;

    synchronized long offset(String row, int queueId) {
        return rows.getOrDefault(row, new TreeMap<>()).getOrDefault(queueId, -1L);
    }

    synchronized Set<String> rowNames() {
        return new HashSet<>(rows.keySet());
    }

    synchronized boolean isHeld(String row, int queueId) {
        return held.contains(new Key(row, queueId));
    }

    synchronized boolean hasUnseenChanges() {
        return !unseen.isEmpty() || overflow > 0;
    }

    synchronized String owner() {
        return claim.owner;
    }

    synchronized void set(String row, int queueId, long offset) {
        rows.computeIfAbsent(row, name -> new TreeMap<>()).put(queueId, offset);
        record(new Key(row, queueId));
    }

    synchronized void reset(String row, int queueId, long offset) {
        set(row, queueId, offset);
        held.add(new Key(row, queueId));
    }

    /** Replaces a row as a clone does, or deletes it if there are no positions. */
    synchronized void replace(String row, Map<Integer, Long> positions) {
        rows.compute(row, (name, old) -> positions.isEmpty() ? null : new TreeMap<>(positions));
        record(new Key(row, WHOLE_ROW));
    }

    synchronized void overflow() {
        unseen.clear();
        overflow = ++revision;
    }

    synchronized void forget() {
        claim = new Claim(0, 0, 0, 0, 0, 0, 0, 0, 0, "", false, "");
    }

    private void record(Key change) {
        revision++;
        if (claim.token != 0) {
            unseen.put(change, revision);
        }
    }

    private Row row(String name, boolean replace, Predicate<Integer> included) {
        SortedMap<Integer, Long> positions = new TreeMap<>(rows.getOrDefault(name, new TreeMap<>()));
        positions.keySet().removeIf(included.negate());
        int[] queueIds = positions.keySet().stream().mapToInt(Integer::intValue).toArray();
        boolean[] flags = new boolean[queueIds.length];
        for (int i = 0; i < flags.length; i++) {
            flags[i] = isHeld(name, queueIds[i]);
        }
        return new Row(
                name,
                replace,
                queueIds,
                positions.values().stream().mapToLong(Long::longValue).toArray(),
                flags);
    }

    private void requireUp() throws IOException {
        if (down) {
            throw new IOException("connection refused");
        }
    }

    private void require(boolean permitted) throws IOException {
        requireUp();
        if (!permitted) {
            throw new RejectedException("FENCED", "fenced");
        }
    }

    private synchronized Claim describe() throws IOException {
        requireUp();
        Claim c = claim;
        return new Claim(
                c.token,
                c.epoch,
                c.session,
                c.sequence,
                idleMillis,
                c.mark,
                c.markEpoch,
                c.logPosition,
                c.skipped,
                c.owner,
                c.acting,
                c.lineage);
    }

    private synchronized void take(long previous, long epoch, String owner, long session, boolean acting)
            throws IOException {
        Claim c = claim;
        require(previous == c.token && epoch >= c.epoch);
        claim = new Claim(
                ++revision,
                epoch,
                session,
                0,
                0,
                c.mark,
                c.markEpoch,
                c.logPosition,
                c.skipped,
                owner,
                acting,
                c.lineage);
    }

    private synchronized List<Rejection> receive(Write write) throws IOException {
        Write late = delayed;
        delayed = null;
        if (late != null) {
            apply(late);
        }
        if (write.command != null && rejectsAdminChanges) {
            throw new RejectedException("INVALID_FIELD", "kind");
        }
        if (write.command != null && (delaysWrite || losesResponse)) {
            if (delaysWrite) {
                delayed = write;
            } else {
                apply(write);
            }
            delaysWrite = false;
            losesResponse = false;
            throw new IOException("no response");
        }
        return apply(write);
    }

    private void noteEvents(Write write) {
        if (write.command != null) {
            events.add(write.command.kind + " " + write.previous + " to " + write.rows);
            return;
        }
        for (Row row : write.rows) {
            boolean deletes = row.size() == 0 && rows.containsKey(row.key());
            if (deletes
                    || Rows.positions(row).entrySet().stream()
                            .anyMatch(queue -> queue.getValue() < offset(row.key(), queue.getKey()))) {
                events.add("anonymous " + row);
            }
        }
    }

    private synchronized List<Rejection> apply(Write write) throws IOException {
        Claim c = claim;
        down |= writesLeft-- == 0;
        require(write.token == c.token && write.sequence > c.sequence);
        noteEvents(write);
        revision++;
        unseen.values().removeIf(changed -> changed <= write.seen);
        overflow = write.seen >= overflow ? 0 : overflow;
        boolean marked = write.mark != 0 && overflow == 0;
        claim = new Claim(
                c.token,
                c.epoch,
                c.session,
                write.sequence,
                0,
                marked ? write.mark : c.mark,
                marked ? c.epoch : c.markEpoch,
                marked ? write.logPosition : Math.max(write.logPosition, c.logPosition),
                marked ? write.skipped : c.skipped,
                c.owner,
                c.acting,
                !keepsLineages ? "" : overflow == 0 ? write.lineage : c.lineage);
        List<Rejection> rejections = new ArrayList<>();
        for (Row row : write.rows) {
            if (row.key().equals(rejectedRow)) {
                rejections.add(new Rejection(row.key(), -1, "the table is full"));
            } else if (overflow == 0) {
                apply(row);
            }
        }
        return rejections;
    }

    private void apply(Row row) {
        if (unseen.keySet().stream()
                .anyMatch(key -> key.row.equals(row.key()) && (row.replace() || key.queueId == WHOLE_ROW))) {
            return;
        }
        if (row.replace()) {
            rows.remove(row.key());
        }
        Rows.positions(row).forEach((queueId, offset) -> {
            if (!unseen.containsKey(new Key(row.key(), queueId))) {
                rows.computeIfAbsent(row.key(), name -> new TreeMap<>()).put(queueId, offset);
                held.remove(new Key(row.key(), queueId));
            }
        });
    }

    private synchronized void moveForward(long token, long sequence, List<Row> commits) throws IOException {
        require(token == claim.token && sequence == claim.sequence);
        for (Row row : commits) {
            Rows.positions(row).forEach((queueId, offset) -> {
                if (offset > offset(row.key(), queueId) && !isHeld(row.key(), queueId)) {
                    set(row.key(), queueId, offset);
                }
            });
        }
    }

    private synchronized RowPage page(@Nullable String name, boolean more) throws IOException {
        requireUp();
        List<Row> page =
                name == null || !rows.containsKey(name) ? List.of() : List.of(row(name, false, queueId -> true));
        return new RowPage(revision, page, more && name != null && rows.higherKey(name) != null, false);
    }

    private synchronized RowPage after(String name) throws IOException {
        return page(rows.higherKey(name), true);
    }

    private synchronized RowPage changes(long since) throws IOException {
        requireUp();
        List<Row> changed = unseen.entrySet().stream()
                .filter(change -> change.getValue() > since)
                .map(change -> change.getKey().row)
                .distinct()
                .map(name -> {
                    Predicate<Integer> isNew = queueId -> unseen.getOrDefault(new Key(name, queueId), 0L) > since;
                    return isNew.test(WHOLE_ROW) ? row(name, true, queueId -> true) : row(name, false, isNew);
                })
                .toList();
        return new RowPage(revision, changed, false, since < overflow);
    }

    Tidemark connect() {
        return new Connection();
    }

    private final class Connection implements Tidemark {
        private volatile boolean closed;
        private Set<String> followedRows = Set.of();

        @Override
        public FeedPage follow(long since, int waitMillis) throws IOException {
            synchronized (FakeTidemark.this) {
                Claim current = describe();
                if (!hasFeed) {
                    throw new RejectedException("UNSUPPORTED", "unknown request");
                }
                Set<String> names = rowNames();
                names.addAll(followedRows);
                followedRows = rowNames();
                boolean relist = since == FeedPage.NO_REVISION;
                List<Row> changed = relist || since == revision
                        ? List.of()
                        : names.stream()
                                .map(name -> FakeTidemark.this.row(name, true, queueId -> true))
                                .toList();
                return new FeedPage(revision, current, changed, relist);
            }
        }

        @Override
        public Claim describeClaim() throws IOException {
            return describe();
        }

        @Override
        public void claim(long previousToken, long epoch, String owner, long session, boolean acting)
                throws IOException {
            take(previousToken, epoch, owner, session, acting);
        }

        @Override
        public List<Rejection> write(Write write) throws IOException {
            return receive(write);
        }

        @Override
        public List<Rejection> advance(long token, long sequence, List<Row> commits) throws IOException {
            moveForward(token, sequence, commits);
            return List.of();
        }

        @Override
        public RowPage list(String name) throws IOException {
            return after(name);
        }

        @Override
        public RowPage row(String key) throws IOException {
            return page(key, false);
        }

        @Override
        public RowPage watch(long since, int waitMillis) throws IOException {
            while (!closed) {
                RowPage page = changes(since);
                if (waitMillis == 0 || (!watchDelayed && (page.relist || !page.rows.isEmpty()))) {
                    return page;
                }
                LockSupport.parkNanos(1_000_000);
            }
            throw new IOException("closed");
        }

        @Override
        public void note(String kind, String text, boolean informational) throws IOException {
            requireUp();
            if (!informational) {
                notices.add(kind);
            }
        }

        @Override
        public void report(long token, long sequence, QueueReport report) {
            throw new AssertionError("a term must not report queues");
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
