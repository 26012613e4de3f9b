package io.tidemark.raft.history.store;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.history.HistoryEvent;
import io.tidemark.raft.history.HistoryPage;
import io.tidemark.raft.history.HistoryRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads pages of events. */
final class EventReads {

    /** Bounds the work for a page, because a filter can reject any number of events. */
    private static final int SCANNED_EVENTS_MAX = 20_000;

    /** Bounds the size of a page, because an event's header can take a kilobyte. */
    private static final int EVENTS_MAX = 1_000;

    /** The longest pause that is assumed between two entries of an operation. */
    private static final long OPERATION_PAUSE_MILLIS = Duration.ofMinutes(10).toMillis();

    private final HistoryView view;
    private final @Nullable PageCursor cursor;
    private final PageBudget budget;
    private final boolean isFilling;
    private final List<HistoryEvent> events = new ArrayList<>();
    private int scanned;

    /** Prepares one read; {@code isFilling} is as for {@link HistoryView#covers}. */
    EventReads(HistoryView view, @Nullable PageCursor cursor, int max, boolean isFilling) {
        this.view = view;
        this.cursor = cursor;
        this.budget = new PageBudget(max);
        this.isFilling = isFilling;
    }

    /** See {@link History#events}. */
    HistoryPage<HistoryEvent> ofGroup(HistoryRange range) throws RocksDBException {
        RocksIterator list = view.eventLists;
        byte[] prefix = Keys.groupEvents(range.group());
        Mark first = cursor != null ? cursor.at() : new Mark(Long.MAX_VALUE, Math.max(0, range.untilMillis()));
        list.seekForPrev(Keys.groupEvent(range.group(), first));
        for (; !budget.hasEnded() && HistoryView.isAt(list, prefix); list.prev()) {
            Mark at = Keys.listedEvent(list.key());
            if (at.timeMillis() < range.sinceMillis()) {
                break;
            }
            StoredEvent event = hasRoomFor(at) ? view.event(at.index()) : null;
            if (event != null && (range.subject().isEmpty() || range.subject().equals(event.subject()))) {
                add(event, Keys.names(range.group(), range.topic()));
            }
        }
        return view.page(view.covers(range, isFilling), events, budget.next());
    }

    /** See {@link History#operation}. */
    HistoryPage<HistoryEvent> ofOperation(long revision) throws RocksDBException {
        StoredEvent named = view.event(revision);
        if (named == null) {
            return view.page(view.coverage.has(span -> span.hasEntry(revision)), events, "");
        }
        long operation = named.author().operation();
        if (operation == 0) {
            add(named, "");
            return view.page(!named.truncated(), events, budget.next());
        }
        RocksIterator list = view.eventLists;
        byte[] prefix = Keys.operationEvents(operation);
        boolean complete = isFarFromGaps(named);
        list.seek(
                Keys.operationEvent(operation, cursor == null ? 0 : cursor.at().index()));
        for (; !budget.hasEnded() && HistoryView.isAt(list, prefix); list.next()) {
            long index = Keys.lastNumber(list.key());
            StoredEvent event = hasRoomFor(new Mark(index, 0)) ? view.event(index) : null;
            // A client chooses the operation's number, so another account could reuse it.
            if (event != null && event.author().account().equals(named.author().account())) {
                complete &= isFarFromGaps(event);
                add(event, "");
            }
        }
        return view.page(complete, events, budget.next());
    }

    /** Whether no missing range is near enough to hide another entry of the event's operation. */
    private boolean isFarFromGaps(StoredEvent event) {
        Span span =
                view.coverage.find(known -> known.hasEntry(event.at().index())).orElse(null);
        if (span == null) {
            return false;
        }
        long timeMillis = event.at().timeMillis();
        // No operation has an author before the cluster's history begins.
        boolean beginsHistory = span.from().index() == 0
                || (!isFilling
                        && view.coverage.floor().index() == 0
                        && span.equals(view.coverage.spans().get(0)));
        return (beginsHistory || span.from().timeMillis() < timeMillis - OPERATION_PAUSE_MILLIS)
                && view.reaches(span, timeMillis + OPERATION_PAUSE_MILLIS);
    }

    private boolean hasRoomFor(Mark event) {
        if (++scanned > SCANNED_EVENTS_MAX || events.size() == EVENTS_MAX) {
            budget.endAt(event, Slot.START);
        }
        return !budget.hasEnded();
    }

    private void add(StoredEvent event, String names) throws RocksDBException {
        Mark at = event.at();
        if (event.positions() == 0) {
            if (budget.take(at, Slot.START)) {
                events.add(event.with(List.of()));
            }
            return;
        }
        Slot first = PageCursor.firstSlot(cursor, at.index());
        List<HistoryEvent.Change> changes = new ArrayList<>();
        view.eventRows(at.index(), names, first.name(), (name, value) -> {
            String row = Keys.rowOfName(name);
            return StoredEvent.decodeRow(value, (queueId, before, after) -> {
                Slot slot = new Slot(name, queueId);
                if (slot.compareTo(first) >= 0 && budget.take(at, slot)) {
                    changes.add(new HistoryEvent.Change(new PositionKey(row, queueId), before, after));
                }
                return !budget.hasEnded();
            });
        });
        if (!changes.isEmpty()) {
            events.add(event.with(changes));
        }
    }
}
