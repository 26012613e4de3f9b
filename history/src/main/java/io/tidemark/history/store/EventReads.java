package io.tidemark.history.store;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.table.ChangeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads pages of events. */
final class EventReads {

    /** Bounds the work for a page, because a filter can reject any number of events, groups and rows. */
    private static final int SCANNED_MAX = 20_000;

    /** Bounds the size of a page, because an event's header can take a kilobyte. */
    private static final int EVENTS_MAX = 1_000;

    /** The longest pause that is assumed between two entries of an operation. */
    private static final long OPERATION_PAUSE_MILLIS = Duration.ofMinutes(10).toMillis();

    private final HistoryView view;
    private final @Nullable PageCursor cursor;
    private final PageBudget budget;
    private final boolean isFilling;
    private final List<RecordedEvent> events = new ArrayList<>();
    private int scanned;

    /** Prepares one read; {@code isFilling} is as for {@link HistoryView#covers}. */
    EventReads(HistoryView view, @Nullable PageCursor cursor, int max, boolean isFilling) {
        this.view = view;
        this.cursor = cursor;
        this.budget = new PageBudget(max);
        this.isFilling = isFilling;
    }

    /** See {@link OffsetHistory#events}. */
    HistoryPage<RecordedEvent> of(HistoryRange range) throws RocksDBException {
        if (range.group().equals(OffsetHistory.ALL_GROUPS)) {
            readAllGroups(range, (event, group, firstRow) -> addOfGroup(event, group, range));
        } else {
            readGroup(range);
        }
        return view.page(view.covers(range, isFilling), events, budget.next());
    }

    /** Reads a range whose filter asks for {@linkplain EventFilter#deletions deletions}. */
    HistoryPage<RecordedEvent> ofDeletions(HistoryRange range, Deletions deletions) throws RocksDBException {
        if (range.group().equals(OffsetHistory.ALL_GROUPS)) {
            readAllGroups(range, (event, group, firstRow) -> {
                Slot first = PageCursor.firstSlot(cursor, event.at().index());
                boolean isOnPreviousPage = first.name().startsWith(HistoryKeys.names(group, ""));
                if (!firstRow.isEmpty()
                        && !isOnPreviousPage
                        && range.filter().readable().includes("", group)
                        && event.equals(deletions.of(group))
                        && take(event.at(), new Slot(firstRow, 0))) {
                    events.add(event.with(List.of()).under(group));
                }
            });
        } else {
            StoredEvent event = deletions.of(range.group());
            if (event != null && selects(range, event)) {
                events.add(event.with(List.of()).under(range.group()));
            }
        }
        return view.page(view.covers(range, isFilling), events, budget.next());
    }

    /** Receives a group of an event, with the name of its first row or "" if the event has no positions. */
    private interface GroupVisitor {
        void group(StoredEvent event, String group, String firstRow) throws RocksDBException;
    }

    /**
     * Walks the events by index, which is also their order in time. The scan limit ends a page only between two events,
     * so that a cursor never names a row that the reader may not see.
     */
    private void readAllGroups(HistoryRange range, GroupVisitor visitor) throws RocksDBException {
        long index = view.eventAtOrBefore(cursor != null ? cursor.at().index() : view.indexLimit(range.untilMillis()));
        for (; index > 0 && hasRoomFor(new Mark(index, 0)); index = view.eventAtOrBefore(index - 1)) {
            StoredEvent event = view.event(index);
            if (event != null && event.at().timeMillis() < range.sinceMillis()) {
                break;
            }
            if (event != null && selects(range, event)) {
                visitGroups(event, range.filter(), visitor);
            }
        }
    }

    private void visitGroups(StoredEvent event, EventFilter filter, GroupVisitor visitor) throws RocksDBException {
        long index = event.at().index();
        if (event.positions() == 0 && filter.matches(event.group())) {
            visitor.group(event, event.group(), "");
        }
        String row =
                view.firstEventRow(index, PageCursor.firstSlot(cursor, index).name());
        while (row != null && !budget.hasEnded()) {
            String group = HistoryKeys.groupOfName(row);
            scanned++;
            if (filter.matches(group)) {
                visitor.group(event, group, row);
            }
            row = view.firstEventRow(index, HistoryKeys.afterGroup(group));
        }
    }

    private boolean selects(HistoryRange range, StoredEvent event) throws RocksDBException {
        return event.at().timeMillis() >= range.sinceMillis()
                && event.at().timeMillis() <= range.untilMillis()
                && range.filter().matches(event.author().kind())
                && (range.subject().isEmpty() || range.subject().equals(event.subject()))
                && !isRepetition(event);
    }

    /**
     * Whether a broker has only moved queues again that the first entry of an admin tool's reset had moved. It must if a running consumer
     * commits its old offset before it learns of the reset. Such an entry stays in the store, because as-of reads need each backward move.
     */
    private boolean isRepetition(StoredEvent event) throws RocksDBException {
        if (event.author().kind() != ChangeKind.RESET || event.subject().isEmpty() || event.positions() == 0) {
            return false;
        }
        long first = view.firstEventOf(event.author().operation());
        return first != 0
                && first != event.at().index()
                && slots(first).containsAll(slots(event.at().index()));
    }

    private Set<Slot> slots(long index) throws RocksDBException {
        Set<Slot> slots = new HashSet<>();
        view.eventRows(
                index,
                "",
                "",
                (name, value) -> StoredEvent.decodeRow(value, (queueId, before, after) -> {
                    slots.add(new Slot(name, queueId));
                    return true;
                }));
        return slots;
    }

    private void readGroup(HistoryRange range) throws RocksDBException {
        RocksIterator list = view.eventLists;
        byte[] prefix = HistoryKeys.groupEvents(range.group());
        Mark first = cursor != null ? cursor.at() : new Mark(Long.MAX_VALUE, Math.max(0, range.untilMillis()));
        list.seekForPrev(HistoryKeys.groupEvent(range.group(), first));
        for (; !budget.hasEnded() && HistoryView.isAt(list, prefix); list.prev()) {
            Mark at = HistoryKeys.listedEvent(list.key());
            if (at.timeMillis() < range.sinceMillis()) {
                break;
            }
            StoredEvent event = hasRoomFor(at) ? view.event(at.index()) : null;
            if (event != null && selects(range, event)) {
                addOfGroup(event, range.group(), range);
            }
        }
    }

    /** See {@link OffsetHistory#operation}. */
    HistoryPage<RecordedEvent> ofOperation(long revision) throws RocksDBException {
        StoredEvent named = view.event(revision);
        if (named == null) {
            return view.page(
                    revision > view.now.index() || view.coverage.has(span -> span.hasEntry(revision)), events, "");
        }
        long operation = named.author().operation();
        if (operation == 0) {
            add(named, "", "", EventFilter.Scope.ALL);
            return view.page(!named.truncated(), events, budget.next());
        }
        RocksIterator list = view.eventLists;
        byte[] prefix = HistoryKeys.operationEvents(operation);
        boolean complete = isFarFromGaps(named);
        list.seek(HistoryKeys.operationEvent(
                operation, cursor == null ? 0 : cursor.at().index()));
        for (; !budget.hasEnded() && HistoryView.isAt(list, prefix); list.next()) {
            long index = HistoryKeys.lastNumber(list.key());
            StoredEvent event = hasRoomFor(new Mark(index, 0)) ? view.event(index) : null;
            // A client chooses the operation's number, so another account could reuse it.
            if (event != null && event.author().account().equals(named.author().account())) {
                complete &= isFarFromGaps(event);
                add(event, "", "", EventFilter.Scope.ALL);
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
        if (!budget.hasEnded() && ++scanned > SCANNED_MAX) {
            budget.endAt(event, Slot.START);
        }
        return !budget.hasEnded();
    }

    /** Takes the space of a position in the event that is added next. */
    private boolean take(Mark at, Slot slot) {
        if (events.size() == EVENTS_MAX) {
            budget.fill();
        }
        return budget.take(at, slot);
    }

    private void addOfGroup(StoredEvent event, String group, HistoryRange range) throws RocksDBException {
        add(event, group, range.topic(), range.filter().readable());
    }

    /** Adds an event with its changes in one group or, for "", in all. */
    private void add(StoredEvent event, String group, String topic, EventFilter.Scope readable)
            throws RocksDBException {
        Mark at = event.at();
        if (event.positions() == 0) {
            // Claims and bookmarks belong to the whole group, so the permission for one topic does not cover them.
            if (topic.isEmpty() && readable.includes("", group) && take(at, Slot.START)) {
                events.add(event.with(List.of()).under(group));
            }
            return;
        }
        Slot first = PageCursor.firstSlot(cursor, at.index());
        List<RecordedEvent.Change> changes = new ArrayList<>();
        String names = group.isEmpty() ? "" : HistoryKeys.names(group, topic);
        view.eventRows(at.index(), names, first.name(), (name, value) -> {
            if (!readable.includes(HistoryKeys.topicOfName(name), HistoryKeys.groupOfName(name))) {
                scanned++;
                return true;
            }
            String row = HistoryKeys.rowOfName(name);
            return StoredEvent.decodeRow(value, (queueId, before, after) -> {
                Slot slot = new Slot(name, queueId);
                if (slot.compareTo(first) >= 0 && take(at, slot)) {
                    changes.add(new RecordedEvent.Change(new PositionKey(row, queueId), before, after));
                }
                return !budget.hasEnded();
            });
        });
        if (!changes.isEmpty()) {
            events.add(event.with(changes).under(group));
        }
    }
}
