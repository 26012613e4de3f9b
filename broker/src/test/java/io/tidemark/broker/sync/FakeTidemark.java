package io.tidemark.broker.sync;

import static io.tidemark.broker.wire.TableConnection.BROKER;
import static io.tidemark.table.Claim.UNSEEN_CHANGES_MAX;

import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.RejectedOffset;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.TableConnection;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tidemark's real table, with faults that a test switches on. Lists one row per page. Thread-safe. */
public final class FakeTidemark {

    private final OffsetTable table = OffsetTable.empty(FormatLevel.NEWEST);

    /** Null after an edit. Saves a scan of the table for each page of a listing. */
    private @Nullable NavigableSet<String> cachedNames;

    public final List<String> notices = new CopyOnWriteArrayList<>();
    public final List<String> noticeTexts = new CopyOnWriteArrayList<>();

    /** The admins' changes, and the rewinds and deletes of ordinary writes. */
    final List<String> events = new CopyOnWriteArrayList<>();

    /** Whether the next write of an admin's change is applied, but gets no response. */
    volatile boolean losesResponse;

    /** If set, the next write of an admin's change gets no response, and arrives just before the write after it. */
    volatile boolean delaysWrite;

    volatile boolean rejectsAdminChanges;
    private @Nullable Write delayed;

    volatile boolean down;
    volatile long pauseMillis;

    /** If positive, writes that may wait are postponed for this long. */
    volatile long postponedMillis;

    volatile boolean confirms = true;
    volatile boolean keepsLineages = true;
    /** The number of writes that still succeed. */
    volatile int writesLeft = Integer.MAX_VALUE;

    public volatile long idleMillis;
    volatile String rejectedRow = "";

    /** While set, long polls return nothing, so that writes cross the changes that they would deliver. */
    volatile boolean watchDelayed;

    public long offset(String row, int queueId) {
        return table.read(view -> view.offset(new PositionKey(key(row), queueId)));
    }

    synchronized NavigableSet<String> rowNames() {
        if (cachedNames == null) {
            NavigableSet<String> names = new TreeSet<>();
            table.freeze().forEachRow((key, offsets) -> names.add(RowKey.topicAtGroup(key)));
            cachedNames = names;
        }
        return cachedNames;
    }

    boolean isHeld(String row, int queueId) {
        return table.read(view -> view.held(new PositionKey(key(row), queueId)));
    }

    boolean hasUnseenChanges() {
        return !table.read(view -> view.changes(BROKER, 0)).isEmpty();
    }

    String owner() {
        var claim = table.read(view -> view.claim(BROKER));
        return claim == null ? "" : claim.claimant().owner();
    }

    public void set(String row, int queueId, long offset) {
        edit(editor -> editor.put(key(row), queueId, offset));
    }

    public void reset(String row, int queueId, long offset) {
        edit(editor -> editor.putHeld(key(row), queueId, offset));
    }

    /** Replaces a row as a clone does, or deletes it if there are no positions. */
    public void replace(String row, Map<Integer, Long> positions) {
        String key = key(row);
        edit(editor -> {
            // Only the removal of an existing row counts as a change of the whole row.
            editor.put(key, 0, 0);
            editor.remove(new RowSelection(RowKey.topic(key), RowKey.group(key), BROKER));
            positions.forEach((queueId, offset) -> editor.put(key, queueId, offset));
        });
    }

    /** Creates and deletes so many rows that the claim drops all its unseen changes. */
    public void overflow() {
        edit(editor -> {
            for (int i = 0; i <= UNSEEN_CHANGES_MAX; i++) {
                editor.put(key("topic" + i + "@overflow"), 0, 0);
            }
            editor.remove(new RowSelection("", "overflow", BROKER));
        });
    }

    /** Removes the claim, after an empty write has cleared the lineage that would outlive it. */
    void forget() {
        edit(editor -> {
            var claim = Objects.requireNonNull(editor.view().claim(BROKER));
            editor.write(
                    new BrokerWrite(
                            claim.token(), claim.sequence() + 1, 0, 0, BrokerWrite.NO_MARK, 0, BrokerRows.none(BROKER)),
                    0);
            editor.removeClaim(BROKER);
        });
    }

    public Tidemark connect() {
        return new Connection();
    }

    private static String key(String row) {
        return RowKey.of(BROKER, row);
    }

    private synchronized void edit(Consumer<OffsetEditor> change) {
        table.apply(table.summary().index() + 1, 1, 0, change);
        cachedNames = null;
    }

    private synchronized void countWrite() {
        down |= writesLeft-- == 0;
    }

    private List<String> eventsOf(Write write) {
        if (write instanceof Write.ByAdmin change) {
            return List.of(change.command.kind + " " + change.previous + " to " + write.rows);
        }
        return write.rows.stream()
                .filter(this::deletesOrRewinds)
                .map(row -> "anonymous " + row)
                .toList();
    }

    private boolean deletesOrRewinds(Row row) {
        return (row.size() == 0 && rowNames().contains(row.key()))
                || Rows.positions(row).entrySet().stream()
                        .anyMatch(queue -> queue.getValue() < offset(row.key(), queue.getKey()));
    }

    private final class Connection extends TableConnection {

        Connection() {
            super(() -> 0);
        }

        @Override
        protected OffsetTable table() {
            return table;
        }

        @Override
        protected List<String> rowKeys() {
            return rowNames().stream().map(FakeTidemark::key).toList();
        }

        @Override
        protected void reach(@Nullable Command command) throws IOException {
            if (closed) {
                throw new IOException("closed");
            }
            if (down) {
                throw new IOException("connection refused");
            }
        }

        @Override
        protected void apply(Command command) {
            edit(command::applyTo);
        }

        @Override
        protected boolean keepsLineages() {
            return keepsLineages;
        }

        @Override
        protected long describeIdleMillis(long measured) {
            return idleMillis;
        }

        @Override
        public FeedPage follow(long since, int waitMillis) throws IOException {
            synchronized (FakeTidemark.this) {
                return super.follow(since, waitMillis);
            }
        }

        @Override
        public List<RejectedOffset> write(Write write) throws IOException {
            synchronized (FakeTidemark.this) {
                return receive(write);
            }
        }

        @Override
        public boolean isLastWriteConfirmed() {
            return confirms && super.isLastWriteConfirmed();
        }

        @Override
        public long pauseMillis() {
            return pauseMillis;
        }

        private List<RejectedOffset> receive(Write write) throws IOException {
            if (write.mayWait && postponedMillis > 0) {
                throw new RejectedException("BUSY", "overloaded", postponedMillis);
            }
            Write late = delayed;
            delayed = null;
            if (late != null) {
                deliver(late);
            }
            if (write instanceof Write.ByAdmin && rejectsAdminChanges) {
                throw new RejectedException("INVALID_FIELD", "kind");
            }
            if (write instanceof Write.ByAdmin && (delaysWrite || losesResponse)) {
                if (delaysWrite) {
                    delayed = write;
                } else {
                    deliver(write);
                }
                delaysWrite = false;
                losesResponse = false;
                throw new IOException("no response");
            }
            return deliver(write);
        }

        private List<RejectedOffset> deliver(Write write) throws IOException {
            countWrite();
            List<String> caused = eventsOf(write);
            List<Row> admitted = new ArrayList<>(write.rows);
            boolean rejects = admitted.removeIf(row -> row.key().equals(rejectedRow));
            writeRows(write, admitted);
            events.addAll(caused);
            return rejects ? List.of(new RejectedOffset(rejectedRow, -1, "the table is full")) : List.of();
        }

        @Override
        public RowPage list(String after) throws IOException {
            synchronized (FakeTidemark.this) {
                reach(null);
                String name = rowNames().higher(after);
                List<Row> rows = name == null ? List.of() : row(name).rows;
                return new RowPage(
                        table.summary().index(),
                        rows,
                        name != null && rowNames().higher(name) != null,
                        false);
            }
        }

        @Override
        public RowPage watch(long since, int waitMillis) throws IOException {
            while (!closed) {
                synchronized (FakeTidemark.this) {
                    RowPage page = super.watch(since, waitMillis);
                    if (waitMillis == 0 || (!watchDelayed && (page.relist || !page.rows.isEmpty()))) {
                        return page;
                    }
                }
                LockSupport.parkNanos(1_000_000);
            }
            throw new IOException("closed");
        }

        @Override
        public void note(String kind, String text, boolean informational) throws IOException {
            reach(null);
            if (!informational) {
                notices.add(kind);
                noticeTexts.add(text);
            }
        }
    }
}
