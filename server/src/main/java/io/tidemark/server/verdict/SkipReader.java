package io.tidemark.server.verdict;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerNote;
import io.tidemark.advice.SiteReport;
import io.tidemark.advice.SkipHistory;
import io.tidemark.advice.SkipNote;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the failovers, the skipped offsets and what has become of them from the history. The report says how many skips a failed or cut read leaves out. */
public record SkipReader(OffsetHistory history, BrokerNames brokers) {
    private static final Logger LOG = LoggerFactory.getLogger(SkipReader.class);
    private static final int PAGES_MAX = 5;

    /** A failover without a note of its own has the time of its count, which follows the offsets. */
    private static final long EARLIER_MILLIS = Duration.ofHours(1).toMillis();

    /** Reads the brokers' events, and the groups' only if a broker has announced skips. A failure leaves out the failovers. */
    public void read(BiConsumer<SiteReport.Failovers, SkipHistory> then) {
        history.events(HistoryRange.of(""), "", OffsetHistory.PAGE_POSITIONS_MAX, new ReadListener<>() {
            @Override
            public void completed(long revision, HistoryPage<RecordedEvent> page) {
                List<BrokerEvent.Source> events = page.items().stream()
                        .flatMap(event -> BrokerEvent.brokerOf(event.subject(), brokers.told("")).stream()
                                .map(broker -> new BrokerEvent.Source(
                                        event.revision(),
                                        event.timeMillis(),
                                        broker,
                                        event.author().reason())))
                        .toList();
                SiteReport.Failovers failovers = SiteReport.Failovers.of(
                        events, page.complete() && page.next().isEmpty());
                readSkips(events, failovers, skips -> then.accept(failovers, skips));
            }

            @Override
            public void failed(StoreFailure failure) {
                then.accept(SiteReport.Failovers.unreadable(failure.remark()), SkipHistory.NONE);
            }
        });
    }

    private void readSkips(
            List<BrokerEvent.Source> events, SiteReport.Failovers failovers, Consumer<SkipHistory> then) {
        OptionalLong first = LongStream.concat(
                        failovers.rows().stream()
                                .filter(row -> row.skipped() > 0)
                                .mapToLong(BrokerEvent::timeMillis),
                        ofKind(events, SkipNote.FILTERS_KIND).mapToLong(BrokerEvent.Source::timeMillis))
                .min();
        if (first.isEmpty()) {
            then.accept(SkipHistory.NONE);
            return;
        }
        Map<String, Long> dismissals = ofKind(events, SkipNote.Kind.DISMISSED.token())
                .collect(Collectors.toMap(BrokerEvent.Source::broker, BrokerEvent.Source::revision, Math::max));
        long sinceMillis = Math.max(0, first.getAsLong() - EARLIER_MILLIS);
        read(
                ChangeKind.CLAIM,
                sinceMillis,
                notes -> read(
                        ChangeKind.RESET,
                        sinceMillis,
                        resets -> then.accept(new SkipHistory(notes(notes), resets(resets), dismissals))));
    }

    private static Stream<BrokerEvent.Source> ofKind(List<BrokerEvent.Source> events, String kind) {
        return events.stream()
                .filter(event -> BrokerNote.parse(event.reason()).kind().equals(kind));
    }

    private void read(ChangeKind kind, long sinceMillis, Consumer<List<RecordedEvent>> then) {
        HistoryRange range = new HistoryRange(OffsetHistory.ALL_GROUPS, "", sinceMillis, Long.MAX_VALUE)
                .with(new EventFilter("", kind, false, EventFilter.Scope.ALL));
        List<RecordedEvent> events = new ArrayList<>();
        history.events(range, "", OffsetHistory.PAGE_POSITIONS_MAX, new ReadListener<>() {
            private int pages;

            @Override
            public void completed(long revision, HistoryPage<RecordedEvent> page) {
                events.addAll(page.items());
                if (page.next().isEmpty() || ++pages == PAGES_MAX) {
                    then.accept(events);
                } else {
                    history.events(range, page.next(), OffsetHistory.PAGE_POSITIONS_MAX, this);
                }
            }

            @Override
            public void failed(StoreFailure failure) {
                LOG.debug("cannot read the events of kind={} for the report: {}", kind, failure.remark());
                then.accept(events);
            }
        });
    }

    private List<SkipHistory.Noted> notes(List<RecordedEvent> events) {
        List<SkipHistory.Noted> notes = new ArrayList<>();
        for (RecordedEvent event : events) {
            BrokerEvent.brokerOf(event.subject(), brokers.told(""))
                    .flatMap(broker -> SkipNote.parse(
                                    event.group(), event.author().reason())
                            .map(note -> new SkipHistory.Noted(event.revision(), event.timeMillis(), broker, note)))
                    .ifPresent(notes::add);
        }
        return notes;
    }

    private List<SkipHistory.Reset> resets(List<RecordedEvent> events) {
        return events.stream()
                .flatMap(event -> event.changes().stream()
                        .filter(change -> change.after() != OffsetView.NONE)
                        .map(change -> new SkipHistory.Reset(event.revision(), queue(change.key()), change.after())))
                .toList();
    }

    private SkipHistory.Queue queue(PositionKey key) {
        String row = key.row();
        return new SkipHistory.Queue(
                brokers.told(RowKey.broker(row)), RowKey.group(row), RowKey.topic(row), key.queueId());
    }
}
