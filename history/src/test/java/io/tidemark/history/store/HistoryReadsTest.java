package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.AsOf;
import io.tidemark.history.ExportPart;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.HistorySettings;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.CreateBookmark;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.RaiseFormatLevel;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class HistoryReadsTest extends HistoryFixture {

    private static final long NONE = OffsetView.NONE;

    @Test
    void listsOperatorChangesAndBackwardMovesNewestFirst() {
        commit(0, 0, 100);
        commit(1, 0, 110);
        long rewind = commit(2, 0, 90);
        long reset = reset(3, 0, 50);
        long delete = append(new Authored(
                author(ChangeKind.DELETE, 0), new DeleteOffsets(START + 4, new RowSelection("", GROUP, "*"))));
        long bookmark =
                append(new Authored(author(ChangeKind.BOOKMARK, 0), new CreateBookmark(START + 5, "before", "")));
        SimulatedNode node = replay(node());

        HistoryPage<RecordedEvent> page = node.events(ALL);

        assertThat(page.complete()).isTrue();
        assertThat(page.items())
                .containsExactly(
                        event(delete, 4, author(ChangeKind.DELETE, 0), 50, NONE),
                        event(reset, 3, author(ChangeKind.RESET, 0), 90, 50),
                        event(rewind, 2, new Author(ChangeKind.REWIND, "", "", "", 0, 0), 110, 90));
        assertThat(revisions(node.events(new HistoryRange(GROUP, "orders", START + 3, START + 3))))
                .containsExactly(reset);
        assertThat(node.events(new HistoryRange(GROUP, "order", 0, Long.MAX_VALUE))
                        .items())
                .isEmpty();
        assertThat(node.events(HistoryRange.of("bill")).items()).isEmpty();
        assertThat(revisions(node.events(HistoryRange.of("")))).containsExactly(bookmark);
    }

    private static RecordedEvent event(long revision, long after, Author author, long from, long to) {
        return new RecordedEvent(
                revision,
                START + after,
                author,
                "",
                1,
                false,
                List.of(new RecordedEvent.Change(queue(0), from, to)),
                GROUP);
    }

    @Test
    void anOperationHasAllItsEntriesButNotThoseOfAnotherAccount() {
        Author importer = author(ChangeKind.IMPORT, 77);
        long first = reset(0, importer, Map.of(queue(0), 1L, queue(1), 2L, PositionKey.of("b", "t", "other", 9), 3L));
        reset(1, new Author(ChangeKind.IMPORT, "guest", "", "", 77, 0), Map.of(queue(2), 4L));
        long second = reset(2, importer, Map.of(queue(3), 5L));
        long commit = commit(3, 4, 1);
        SimulatedNode node = replay(node());

        HistoryPage<RecordedEvent> paged =
                node.all((history, cursor, listener) -> history.operation(second, cursor, 2, listener));

        assertThat(paged.complete()).isTrue();
        assertThat(revisions(paged)).containsExactly(first, first, second);
        assertThat(paged.items())
                .flatMap(RecordedEvent::changes)
                .map(RecordedEvent.Change::after)
                .containsExactly(1L, 2L, 3L, 5L);
        assertThat(node.operation(commit).items()).isEmpty();
        assertThat(node.operation(commit + 1_000).complete())
                .as("a future revision is no gap")
                .isTrue();
    }

    @Test
    void asOfNeverReturnsAnOffsetFromLaterInTheSameSecond() {
        commit(0, 0, 10);
        commit(MINUTE + 700, 0, 20);
        commit(MINUTE + 30 * SECOND, 1, 1);
        SimulatedNode node = replay(node());

        assertThat(offsets(node, -1)).isEmpty();
        assertThat(offsets(node, MINUTE + 699)).isEqualTo(Map.of(0, 10L));
        assertThat(offsets(node, MINUTE + 999)).isEqualTo(Map.of(0, 20L));
        assertThat(offsets(node, HOUR)).isEqualTo(Map.of(0, 20L, 1, 1L));
    }

    @Test
    void asOfFollowsBackwardMovesAndRemovalsSinceTheLastSample() {
        commit(0, 0, 100);
        commit(MINUTE + 100, 0, 150);
        long reset = reset(MINUTE + 200, 0, 5);
        commit(MINUTE + 300, 0, 7);
        append(new DeleteOffsets(START + MINUTE + 400, new RowSelection("", GROUP, "*")));
        commit(MINUTE + 500, 0, 900);
        SimulatedNode node = replay(node());

        assertThat(offsets(node, MINUTE + 199)).isEqualTo(Map.of(0, 100L));
        assertThat(offsets(node, MINUTE + 350)).isEqualTo(Map.of(0, 5L));
        assertThat(offsets(node, MINUTE + 450)).isEmpty();
        assertThat(offsets(node.asOf(GROUP, AsOf.revision(reset - 1)))).isEqualTo(Map.of(0, 150L));
        assertThat(offsets(node.asOf(GROUP, AsOf.revision(reset)))).isEqualTo(Map.of(0, 5L));
    }

    @Test
    void samplesListOnlyMovedPositionsAndAreThinnedWithAge() {
        commit(0, 1, 7);
        for (int minute = 0; minute <= 11; minute++) {
            commit(minute * MINUTE, 0, minute);
        }
        SimulatedNode node = replay(node());
        assertThat(node.samples(ALL).items())
                .map(sample -> sample.offsets().size())
                .containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2);

        commit(3 * HOUR, 0, 500);
        node.catchUp(log);

        assertThat(node.samples(ALL).items())
                .flatMap(HistorySample::offsets)
                .map(KnownOffset::offset)
                .containsExactly(11L, 9L, 7L);
        assertThat(offsets(node, 5 * MINUTE)).isEqualTo(Map.of(1, 7L));
        assertThat(offsets(node, 10 * MINUTE + SECOND)).isEqualTo(Map.of(0, 9L, 1, 7L));
    }

    @Test
    void retentionKeepsTheOffsetOfAPositionThatLastMovedBeforeItsEdge() {
        reset(0, 1, 7);
        for (int day = 0; day <= 9; day++) {
            commit(day * DAY + HOUR, 0, day);
        }
        commit(9 * DAY + 2 * HOUR, 1, 8);
        SimulatedNode node = replay(node());

        assertThat(node.events(ALL).items()).isEmpty();
        assertThat(node.events(ALL).knownSinceMillis()).isEqualTo(START + 2 * DAY + HOUR);
        assertThat(offsets(node, 3 * DAY)).isEqualTo(Map.of(0, 2L, 1, 7L));
        assertThat(node.asOf(GROUP, AsOf.time(START + 3 * DAY)).complete()).isTrue();
        assertThat(node.asOf(GROUP, AsOf.time(START + DAY)).complete()).isFalse();
    }

    @Test
    void rejectsInvalidCursorsAndFutureRevisions() {
        commit(0, 0, 1);
        SimulatedNode node = replay(node());
        node.awaitRecording();

        for (String cursor : List.of("x", "1:2:3", "1:2:3:no row", "9".repeat(30) + ":0:0:")) {
            assertRejected(
                    node.<HistoryPage<RecordedEvent>>outcome(
                            (history, listener) -> history.events(ALL, cursor, 1, listener)),
                    "cursor is invalid");
            assertRejected(
                    node.<ExportPart>outcome((history, listener) -> history.export(cursor, listener)),
                    "cursor is invalid");
        }
        assertRejected(
                node.<HistoryPage<KnownOffset>>outcome(
                        (history, listener) -> history.asOf(GROUP, "", AsOf.revision(2), "", 1, listener)),
                "revision 2 does not exist yet");
    }

    @Test
    void aNodeWithoutRetentionRecordsNothing() {
        reset(0, 0, 1);
        SimulatedNode node = node();
        node.settings = new HistorySettings(Duration.ZERO, 1 << 30);
        replay(node);

        assertRejected(
                node.<ExportPart>outcome((history, listener) -> history.export("", listener)), "historyRetentionHours");
        assertThat(node.root).doesNotExist();
    }

    private static void assertRejected(Object outcome, String remark) {
        assertThat(outcome).isInstanceOfSatisfying(StoreFailure.class, failure -> {
            assertThat(failure.kind()).isEqualTo(FailureKind.REFUSED);
            assertThat(failure.remark()).contains(remark);
        });
    }

    @Test
    void aBrokersResetIsListedOnceAlthoughAnOldCommitMadeItMoveTheQueueAgain() {
        append(new RaiseFormatLevel(START, FormatLevel.NEWEST));
        long token = append(new ClaimBroker(START, "", 0, new Claimant(1, "m:1", 1, false)));
        long first = resetAtBroker(token, 7, 0, 424);
        long otherQueue = resetAtBroker(token, 7, 1, 300);
        long repeated = resetAtBroker(token, 7, 0, 422);
        long otherCommand = resetAtBroker(token, 8, 0, 50);
        long inTidemark = reset(0, author(ChangeKind.RESET, 9), Map.of(queue(0), 5L));
        long inTidemarkAgain = reset(0, author(ChangeKind.RESET, 9), Map.of(queue(0), 6L));
        SimulatedNode node = replay(node());

        for (String group : List.of(GROUP, OffsetHistory.ALL_GROUPS)) {
            assertThat(revisions(node.events(HistoryRange.of(group))))
                    .startsWith(inTidemarkAgain, inTidemark, otherCommand, otherQueue, first);
        }
        assertThat(revisions(node.operation(first))).containsExactly(first, otherQueue, repeated);
    }

    private long resetAtBroker(long token, long operation, int queueId, long from) {
        LongFunction<BrokerRows> at = offset -> new BrokerRows.Builder("")
                .row("orders@" + GROUP, false)
                .put(queueId, offset)
                .build();
        BrokerWrite write = new BrokerWrite(token, log.size(), log.size(), 0, BrokerWrite.NO_MARK, 0, at.apply(0));
        return append(new Authored(
                author(ChangeKind.RESET, operation), new WriteBrokerOffsets(START, write, at.apply(from))));
    }
}
