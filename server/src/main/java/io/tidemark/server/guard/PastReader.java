package io.tidemark.server.guard;

import static java.util.Objects.requireNonNull;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.guard.Past.Undone;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Reads a change's {@link Past} from the whole history, whatever its sender may read. Thread-safe; never blocks. */
final class PastReader {

    private final NodeStore store;

    /** Each batch of a large undo, and of its plan, would otherwise read the whole change again. */
    private volatile Undone last = Undone.NONE;

    PastReader(NodeStore store) {
        this.store = store;
    }

    /** Passes on a change's past. Fails the exchange instead if the history cannot be read at the moment. */
    void read(OperatorChange change, RequestExchange exchange, Consumer<Past> result) {
        readUndone(change.undoes(), exchange, undone -> {
            long sinceMillis =
                    undone.revision() > 0 ? undone.timeMillis() : change.terms().asOfMillis();
            if (sinceMillis == 0) {
                result.accept(Past.NONE);
                return;
            }
            // A group that was deleted before its topic has no such event, but another group may.
            HistoryRange rewinds = new HistoryRange(OffsetHistory.ALL_GROUPS, "", sinceMillis, Long.MAX_VALUE)
                    .with(new EventFilter("", ChangeKind.REWIND, false, EventFilter.Scope.ALL));
            Map<List<String>, Long> deletions = new HashMap<>();
            new Pages(
                            (cursor, page) ->
                                    store.history().events(rewinds, cursor, OffsetHistory.PAGE_POSITIONS_MAX, page),
                            event -> addDeletions(event, undone, deletions),
                            () -> readUndos(
                                    undone, exchange, undos -> result.accept(new Past(undone, deletions, undos))),
                            exchange,
                            /* readsAll= */ true)
                    .start();
        });
    }

    /** One page is enough to find a repeated undo, and spares each batch of a large one the reading of all earlier batches. */
    private void readUndos(Undone undone, RequestExchange exchange, Consumer<Map<PositionKey, Long>> result) {
        Map<PositionKey, Long> lastUndone = new HashMap<>();
        if (undone.revision() == 0) {
            result.accept(lastUndone);
            return;
        }
        HistoryRange undos = new HistoryRange(OffsetHistory.ALL_GROUPS, "", undone.timeMillis(), Long.MAX_VALUE)
                .with(new EventFilter("", ChangeKind.UNDO, false, EventFilter.Scope.ALL));
        new Pages(
                        (cursor, page) -> store.history().events(undos, cursor, OffsetHistory.PAGE_POSITIONS_MAX, page),
                        newestFirst -> newestFirst
                                .changes()
                                .forEach(change -> lastUndone.putIfAbsent(
                                        change.key(), newestFirst.author().undoes())),
                        () -> result.accept(lastUndone),
                        exchange,
                        /* readsAll= */ false)
                .start();
    }

    /** A topic's deletion is the only rewind with a reason. Another rewind may share its entry with any removal. */
    private static void addDeletions(RecordedEvent event, Undone undone, Map<List<String>, Long> deletions) {
        if (event.author().kind() == ChangeKind.REWIND
                && !event.author().reason().isEmpty()
                && event.revision() > undone.revision()) {
            event.changes().stream()
                    .filter(change -> change.after() == OffsetView.NONE)
                    .map(change -> change.key().row())
                    .forEach(row ->
                            deletions.putIfAbsent(List.of(RowKey.broker(row), RowKey.topic(row)), event.timeMillis()));
        }
    }

    private void readUndone(long revision, RequestExchange exchange, Consumer<Undone> result) {
        Undone known = revision == 0 ? Undone.NONE : last;
        if (known.revision() == revision) {
            result.accept(known);
            return;
        }
        AtomicReference<Undone> first = new AtomicReference<>(Undone.NONE);
        LongStream.Builder replayed = LongStream.builder();
        Consumer<RecordedEvent> reader = event -> {
            boolean isOfBroker = event.changes().stream()
                    .limit(1)
                    .anyMatch(change -> event.subject()
                            .equals(RecordedEvent.subjectOf(
                                    RowKey.broker(change.key().row()))));
            first.compareAndSet(Undone.NONE, new Undone(revision, event.timeMillis(), isOfBroker, new long[0]));
            event.changes().stream()
                    .filter(change -> change.after() != OffsetView.NONE && change.after() < change.before())
                    .forEach(change -> replayed.add(Undone.hash(change.key())));
        };
        Runnable finish = () -> {
            Undone head = requireNonNull(first.get());
            Undone undone = new Undone(
                    head.revision(),
                    head.timeMillis(),
                    head.isOfBroker(),
                    replayed.build().sorted().toArray());
            last = undone;
            result.accept(undone);
        };
        new Pages(
                        (cursor, page) ->
                                store.history().operation(revision, cursor, OffsetHistory.PAGE_POSITIONS_MAX, page),
                        reader,
                        finish,
                        exchange,
                        /* readsAll= */ true)
                .start();
    }

    /** Reads one page of events after the other. */
    private record Pages(
            BiConsumer<String, ReadListener<HistoryPage<RecordedEvent>>> read,
            Consumer<RecordedEvent> reader,
            Runnable finish,
            RequestExchange exchange,
            boolean readsAll)
            implements ReadListener<HistoryPage<RecordedEvent>> {

        void start() {
            read.accept("", this);
        }

        @Override
        public void completed(long revision, HistoryPage<RecordedEvent> page) {
            page.items().forEach(reader);
            if (page.next().isEmpty() || !readsAll) {
                finish.run();
            } else {
                read.accept(page.next(), this);
            }
        }

        /** A history that is turned off knows nothing. The brokers' oldest messages still show a topic that was created again. */
        @Override
        public void failed(StoreFailure failure) {
            if (failure.kind() == FailureKind.REFUSED) {
                finish.run();
            } else {
                StoreFailures.respond(exchange, failure);
            }
        }
    }
}
