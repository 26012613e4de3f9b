package io.tidemark.history.store;

import io.tidemark.core.offset.RowKey;
import io.tidemark.history.AsOf;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetView;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Reads a page of one group's or all groups' offsets as of a point in the past; see {@link OffsetHistory#asOf}. Used once, by one thread.
 *
 * <p>A result must never exceed the real offset at the point, because a reset to it would skip messages. There are two
 * safe sources:
 *
 * <ul>
 *   <li>The newest sample or event before the point, if there is no gap between it and the point. Every backward move
 *       and removal is an event, so the position can only have moved forward since.
 *   <li>A sample or the table after the point, if the position last moved before the point. That offset is exact.
 * </ul>
 */
final class AsOfRead {
    /*
     * An as-of read returns, for each position, an offset that the position really had, and that is not higher than its offset at the
     * requested point. A position without such a source is left out, such as one that was created after the last sample before the point,
     * and moved again after the point.
     *
     * Two reads of the same point can differ. For example, the last sample before the point has 150, and the table has 250 from before the
     * point. The read returns 250 until the position moves again, and then 150. Both are safe, and the plan of a reset says that its
     * targets may differ.
     *
     * A time refers to the leader's clock, unless that is more than 2 s from the median of all nodes' clocks (ClusterClock). A single
     * node, or a new leader that has not heard from the others yet, cannot tell. If its clock was behind, a result can include commits
     * from as much later. If it was ahead, later entries have its time until real time has caught up. Each node records that period in the
     * file misdated, and rejects reads of those times.
     */

    /** Bounds the work for a group that moves back all the time. Older events are treated like a gap. */
    private static final int EVENTS_MAX = 100_000;

    /** Bounds the work for a page of all groups, because one topic may have only a few of a sample's rows. */
    private static final int SCANNED_ROWS_MAX = 20_000;

    private final HistoryView view;
    private final boolean ofAllGroups;
    private final String group;
    private final String topic;
    private final String names;
    private final AsOf point;
    private final Slot first;
    private final int max;

    /** The first {@code max + 1} positions. A removed position has the offset {@link OffsetView#NONE}. */
    private final NavigableMap<Slot, Known> found = new TreeMap<>();

    /** Where the next page begins, if an event or sample had too many rows to scan. */
    private @Nullable Slot end;

    /** The newest event that has not been read, or null if there is none. */
    private @Nullable Mark nextEvent;

    private int eventsRead;

    private record Known(long offset, long revision, long timeMillis) {}

    AsOfRead(HistoryView view, String group, String topic, AsOf point, @Nullable PageCursor cursor, int max) {
        this.view = view;
        this.group = group;
        this.ofAllGroups = group.equals(OffsetHistory.ALL_GROUPS);
        this.topic = topic;
        this.names = ofAllGroups ? "" : HistoryKeys.names(group, topic);
        this.point = point;
        this.first = cursor == null ? Slot.START : cursor.slot();
        this.max = max;
    }

    /** Reads the page; {@code table} is the table at the view's state. */
    HistoryPage<KnownOffset> page(FrozenOffsets table) throws RocksDBException {
        if (isBeforePoint(view.now)) {
            readTable(table, moved -> true);
            return page(true);
        }
        Span span = view.coverage.find(known -> known.hasState(point)).orElse(null);
        boolean complete = span != null && readBackwards(span);
        if (point.isRevision()) {
            readOldValues(point.value() + 1);
        } else {
            readForwards(table);
        }
        return page(complete);
    }

    private boolean isBeforePoint(Mark state) {
        return point.includes(state.index(), state.timeMillis());
    }

    /** Reads events and samples from the point back to a sample of all positions. Returns whether it found one. */
    private boolean readBackwards(Span span) throws RocksDBException {
        long untilMillis = point.isRevision()
                ? view.samples.stream()
                        .filter(sample -> !isBeforePoint(sample.at()))
                        .mapToLong(StoredSample::timeMillis)
                        .findFirst()
                        .orElse(Long.MAX_VALUE)
                : Math.max(0, point.value());
        if (ofAllGroups) {
            nextEvent = eventAtOrBefore(point.isRevision() ? point.value() : view.indexLimit(untilMillis));
        } else {
            view.eventLists.seekForPrev(HistoryKeys.groupEvent(group, new Mark(Long.MAX_VALUE, untilMillis)));
            nextEvent = listedEvent();
        }
        long periodMillis = 0;
        for (int i = view.samples.size() - 1;
                i >= 0 && view.samples.get(i).index() >= span.from().index();
                i--) {
            StoredSample sample = view.samples.get(i);
            // A sample repeats the positions of the shorter periods that it contains.
            if (!isBeforePoint(sample.at()) || sample.level().periodMillis < periodMillis) {
                continue;
            }
            periodMillis = sample.level().periodMillis;
            if (!readEventsAfter(sample.index())) {
                return false;
            }
            readSample(sample, moved -> true, false);
            if (sample.level().hasAllPositions()) {
                return true;
            }
        }
        return readEventsAfter(span.from().index()) && span.from().index() == 0;
    }

    /** Continues to read the events backwards. Returns false if there are too many. */
    private boolean readEventsAfter(long index) throws RocksDBException {
        while (nextEvent != null && nextEvent.index() > index) {
            Mark at = nextEvent;
            if (++eventsRead > EVENTS_MAX) {
                return false;
            }
            if (isBeforePoint(at)) {
                view.eventRows(
                        at.index(),
                        names,
                        first.name(),
                        selected((name, value) -> StoredEvent.decodeRow(
                                value,
                                (queueId, before, after) -> offer(
                                        new Slot(name, queueId),
                                        new Known(after, at.index(), at.timeMillis()),
                                        false))));
            }
            if (ofAllGroups) {
                nextEvent = eventAtOrBefore(at.index() - 1);
            } else {
                view.eventLists.prev();
                nextEvent = listedEvent();
            }
        }
        return true;
    }

    private @Nullable Mark listedEvent() throws RocksDBException {
        return HistoryView.isAt(view.eventLists, HistoryKeys.groupEvents(group))
                ? HistoryKeys.listedEvent(view.eventLists.key())
                : null;
    }

    /** Returns the newest event up to an index. Skips records that are only partly written or deleted. */
    private @Nullable Mark eventAtOrBefore(long index) throws RocksDBException {
        for (long at = view.eventAtOrBefore(index); at > 0; at = view.eventAtOrBefore(at - 1)) {
            StoredEvent event = view.event(at);
            if (event != null) {
                return event.at();
            }
        }
        return null;
    }

    /** Limits a visitor to the topic's rows in this page, and ends the page where the scan has gone far enough. */
    private HistoryView.RowVisitor selected(HistoryView.RowVisitor visitor) {
        int[] scanned = {0};
        return (name, value) -> {
            Slot slot = new Slot(name, 0);
            if (!fits(slot)) {
                return false;
            }
            if (++scanned[0] > SCANNED_ROWS_MAX) {
                end = slot;
                found.tailMap(slot, true).clear();
                return false;
            }
            return (!topic.isEmpty() && !topic.equals(HistoryKeys.topicOfName(name))) || visitor.row(name, value);
        };
    }

    /** Reads the old offsets of an event, which are exact for the preceding revision. */
    private void readOldValues(long index) throws RocksDBException {
        StoredEvent event = view.event(index);
        if (event != null) {
            view.eventRows(
                    index,
                    names,
                    first.name(),
                    selected((name, value) -> StoredEvent.decodeRow(
                            value,
                            (queueId, before, after) -> offer(
                                    new Slot(name, queueId),
                                    new Known(before, index - 1, event.at().timeMillis()),
                                    true))));
        }
    }

    /** Reads the samples that end the periods which contain the point, or the table if a period has not ended. */
    private void readForwards(FrozenOffsets table) throws RocksDBException {
        // An unknown moved time precedes the history. A known one is rounded down, so its whole second must have
        // passed.
        boolean inHistory = !view.coverage.spans().isEmpty() && view.coverage.knownSinceMillis() <= point.value();
        LongPredicate movedBefore = moved -> moved == 0 ? inHistory : moved * 1_000 + 999 <= point.value();
        long periodMillis = 0;
        for (StoredSample sample : view.samples) {
            if (!isBeforePoint(sample.at()) && sample.level().periodMillis > periodMillis) {
                periodMillis = sample.level().periodMillis;
                readSample(sample, movedBefore, true);
                if (sample.level().hasAllPositions()) {
                    return;
                }
            }
        }
        readTable(table, movedBefore);
    }

    private void readSample(StoredSample sample, LongPredicate wantsMoved, boolean exact) throws RocksDBException {
        view.sampleRows(
                sample,
                names,
                first.name(),
                selected((name, value) -> SampleFile.decode(
                        value,
                        sample,
                        (queueId, offset, moved) -> !wantsMoved.test(moved)
                                || offer(
                                        new Slot(name, queueId),
                                        new Known(offset, sample.index(), moved * 1_000),
                                        exact))));
    }

    private void readTable(FrozenOffsets table, LongPredicate wantsMoved) {
        table.forEachRow((row, offsets) -> {
            if (!(ofAllGroups || RowKey.isOfGroup(row, group)) || !(topic.isEmpty() || RowKey.isOfTopic(row, topic))) {
                return;
            }
            String name = HistoryKeys.nameOfRow(row);
            for (int i = 0; i < offsets.size(); i++) {
                long moved = offsets.movedSeconds(i);
                if (wantsMoved.test(moved)) {
                    offer(
                            new Slot(name, offsets.queueId(i)),
                            new Known(offsets.offset(i), view.now.index(), moved * 1_000),
                            true);
                }
            }
        });
    }

    /**
     * Notes an offset, unless a newer one has been found. An exact offset replaces any other.
     *
     * @return false if this position and all later ones are beyond the page
     */
    private boolean offer(Slot slot, Known known, boolean exact) {
        if (!fits(slot)) {
            return false;
        }
        if (slot.compareTo(first) >= 0) {
            Known present = found.putIfAbsent(slot, known);
            if (present != null && exact && present.offset() != known.offset()) {
                found.put(slot, known);
            }
            if (found.size() > max + 1) {
                found.pollLastEntry();
            }
        }
        return true;
    }

    private boolean fits(Slot slot) {
        return (end == null || slot.compareTo(end) < 0)
                && (found.size() <= max || slot.compareTo(found.lastKey()) <= 0);
    }

    private HistoryPage<KnownOffset> page(boolean complete) {
        Slot following = found.size() > max ? found.pollLastEntry().getKey() : end;
        String next = following == null ? "" : new PageCursor(Mark.ORIGIN, following).text();
        List<KnownOffset> offsets = new ArrayList<>();
        found.forEach((slot, known) -> {
            if (known.offset() != OffsetView.NONE) {
                offsets.add(new KnownOffset(slot.key(), known.offset(), known.revision(), known.timeMillis()));
            }
        });
        return view.page(complete, offsets, next);
    }
}
