package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.history.AsOf;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.CreateBookmark;
import io.tidemark.table.command.DeleteOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events, deletions and past offsets without a group. */
class AllGroupsReadsTest extends HistoryFixture {

    private static final HistoryRange EVERY = HistoryRange.of(OffsetHistory.ALL_GROUPS);
    private static final EventFilter DELETIONS = new EventFilter("", null, true, EventFilter.Scope.ALL);

    private static PositionKey key(String topic, String group) {
        return PositionKey.of("", topic, group, 0);
    }

    /** Resets positions, each given as {@code topic@group}, to 5. */
    private long reset(long after, String... rows) {
        Map<PositionKey, Long> offsets = new HashMap<>();
        for (String row : rows) {
            offsets.put(new PositionKey(row, 0), 5L);
        }
        return reset(after, author(ChangeKind.RESET, 0), offsets);
    }

    private long delete(long after, String topic, String group) {
        return append(new Authored(
                author(ChangeKind.DELETE, 0),
                new DeleteOffsets(START + after, new RowSelection(topic, group, RowSelection.ANY_BROKER))));
    }

    private long bookmark(long after, String group) {
        return append(new Authored(
                author(ChangeKind.BOOKMARK, 0), new CreateBookmark(START + after, "b" + log.size(), group)));
    }

    /** Returns one line per change, or per event without changes, so that the page size does not matter. */
    private static List<String> read(SimulatedNode node, HistoryRange range, int max) {
        HistoryPage<RecordedEvent> all =
                node.all((history, cursor, listener) -> history.events(range, cursor, max, listener));
        List<String> lines = new ArrayList<>();
        for (RecordedEvent event : all.items()) {
            if (event.changes().isEmpty()) {
                lines.add(event.revision() + " " + event.group());
            }
            for (RecordedEvent.Change change : event.changes()) {
                assertThat(RowKey.group(change.key().row())).isEqualTo(event.group());
                lines.add(event.revision() + " " + change.key().row());
            }
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 1_000})
    void eventsAreListedNewestFirstAndFiltered(int max) {
        reset(0, "t@a", "u@a", "t@a-B", "t@b");
        bookmark(MINUTE, "a");
        bookmark(2 * MINUTE, "");
        commit(3 * MINUTE, 0, 1);
        delete(4 * MINUTE, "t", "b");
        SimulatedNode node = replay(node());

        assertThat(read(node, EVERY, max)).containsExactly("5 t@b", "3 ", "2 a", "1 t@a", "1 u@a", "1 t@a-B", "1 t@b");
        assertThat(read(node, new HistoryRange(OffsetHistory.ALL_GROUPS, "", START + MINUTE, START + 2 * MINUTE), max))
                .containsExactly("3 ", "2 a");
        assertThat(read(node, new HistoryRange(OffsetHistory.ALL_GROUPS, "u", 0, Long.MAX_VALUE), max))
                .containsExactly("1 u@a");
        assertThat(read(node, new HistoryRange("a", "u", 0, Long.MAX_VALUE), max))
                .as("one topic has no events of the whole group")
                .containsExactly("1 u@a");
        assertThat(read(node, EVERY.with(new EventFilter("b", null, false, EventFilter.Scope.ALL)), max))
                .containsExactly("5 t@b", "1 t@a-B", "1 t@b");
        assertThat(read(node, EVERY.with(new EventFilter("", ChangeKind.DELETE, false, EventFilter.Scope.ALL)), max))
                .containsExactly("5 t@b");
        assertThat(read(node, EVERY.with(new EventFilter("", null, false, (topic, group) -> group.equals("a"))), max))
                .containsExactly("2 a", "1 t@a", "1 u@a");
        assertThat(read(node, EVERY.with(new EventFilter("", null, false, (topic, group) -> topic.equals("u"))), max))
                .containsExactly("1 u@a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void aGroupIsDeletedByTheEventThatRemovedItsLastPositions(int max) {
        reset(0, "t@partly", "u@partly", "t@twice", "u@twice", "v@x", "v@y", "w@y", "t@back");
        delete(1, "t", "partly");
        delete(2, "t", "twice");
        long twice = delete(3, "u", "twice");
        delete(4, "w", "y");
        long topic = delete(5, "v", "");
        delete(6, "", "back");
        append(new CommitOffsets.Builder().put(key("t", "back"), 1).build(START + 7));
        delete(8, "", "twice");
        SimulatedNode node = replay(node());

        assertThat(read(node, EVERY.with(DELETIONS), max))
                .containsExactly(topic + " x", topic + " y", twice + " twice");
        assertThat(read(node, HistoryRange.of("twice").with(DELETIONS), max)).containsExactly(twice + " twice");
        for (String group : List.of("partly", "back", "never")) {
            assertThat(read(node, HistoryRange.of(group).with(DELETIONS), max))
                    .as(group)
                    .isEmpty();
        }
        EventFilter ofOneTopic =
                new EventFilter("", null, true, (name, group) -> group.equals("x") || name.equals("v"));
        assertThat(read(node, EVERY.with(ofOneTopic), max)).containsExactly(topic + " x");
    }

    @Test
    void aPartialDeletionBeforeAGapIsNotTheGroupsDeletion() {
        reset(0, "t@a", "u@a");
        delete(1, "t", "a");
        commit(1, 0, 1);
        SimulatedNode node = replay(node());
        node.awaitRecording();
        delete(2, "u", "a");
        commit(3, 0, 2);
        node.install(log);

        assertThat(read(node, EVERY, 10)).contains("2 t@a");
        assertThat(read(node, EVERY.with(DELETIONS), 10)).isEmpty();
    }

    @Test
    void pastOffsetsIncludeDeletedGroupsAndLeaveOutNewOnes() {
        reset(0, "t@gone", "u@gone", "t@kept");
        long point = append(new CommitOffsets.Builder().put(key("t", "kept"), 9).build(START + SECOND));
        delete(HOUR, "", "gone");
        reset(2 * HOUR, "t@kept", "t@new");
        SimulatedNode node = replay(node());

        for (AsOf asOf : List.of(AsOf.time(START + MINUTE), AsOf.revision(point))) {
            assertThat(pastOffsets(node, "", asOf, 1)).isEqualTo(Map.of("t@gone", 5L, "u@gone", 5L, "t@kept", 9L));
            assertThat(pastOffsets(node, "t", asOf, 1)).isEqualTo(Map.of("t@gone", 5L, "t@kept", 9L));
        }
    }

    @Test
    void pageEndsAfterManySkippedRowsAndItsCursorNamesNoHiddenGroup() {
        reset(0, "rare@a", "rare@z");
        Map<PositionKey, Long> hidden = new HashMap<>();
        for (int i = 0; i < 25_000; i++) {
            hidden.put(key("t", "hidden" + i), 1L);
        }
        reset(1, author(ChangeKind.RESET, 0), hidden);
        commit(HOUR, 0, 1);
        SimulatedNode node = replay(node());
        HistoryRange range = EVERY.with(new EventFilter("", null, false, (topic, group) -> topic.equals("rare")));
        AsOf point = AsOf.time(START + MINUTE);

        HistoryPage<RecordedEvent> events = node.result((history, listener) -> history.events(range, "", 10, listener));
        HistoryPage<KnownOffset> offsets = node.result(
                (history, listener) -> history.asOf(OffsetHistory.ALL_GROUPS, "rare", point, "", 10, listener));

        assertThat(events.items()).isEmpty();
        assertThat(events.next()).isNotEmpty().doesNotContain("hidden");
        assertThat(read(node, range, 10)).containsExactly("1 rare@a", "1 rare@z");
        assertThat(offsets.items()).hasSize(1);
        assertThat(pastOffsets(node, "rare", point, 10)).isEqualTo(Map.of("rare@a", 5L, "rare@z", 5L));
    }

    @Test
    void aPageHasAtMostAThousandEventsEvenOfOneEntry() {
        List<String> rows = new ArrayList<>();
        for (int i = 1_000; i < 2_500; i++) {
            rows.add("t@g" + i);
        }
        reset(0, rows.toArray(String[]::new));
        SimulatedNode node = replay(node());

        HistoryPage<RecordedEvent> first =
                node.result((history, listener) -> history.events(EVERY, "", 10_000, listener));

        assertThat(first.items()).hasSize(1_000);
        assertThat(read(node, EVERY, 10_000))
                .isEqualTo(rows.stream().map("1 "::concat).toList());
    }

    private static Map<String, Long> pastOffsets(SimulatedNode node, String topic, AsOf point, int max) {
        HistoryPage<KnownOffset> all = node.all((history, cursor, listener) ->
                history.asOf(OffsetHistory.ALL_GROUPS, topic, point, cursor, max, listener));
        assertThat(all.complete()).isTrue();
        return all.items().stream()
                .collect(Collectors.toMap(known -> known.key().row(), KnownOffset::offset));
    }
}
