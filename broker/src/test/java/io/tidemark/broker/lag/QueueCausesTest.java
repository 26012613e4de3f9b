package io.tidemark.broker.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueClient;
import io.tidemark.broker.wire.ResetSign;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The causes that a broker reports, as the nodes decode them. Every queue ends at 10. */
class QueueCausesTest {
    private static final String ROW = "orders@billing";

    private final Map<String, Map<Integer, Long>> table = new HashMap<>(Map.of(ROW, Map.of(0, 5L)));
    private final FakeQueues queues = new FakeQueues();
    private long seconds;
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Map<Integer, ResetStatus>> resets = new HashMap<>();
    private final LagTracker tracker = new LagTracker(
            () -> table,
            new ExactChanges(table),
            queues,
            () -> resets,
            (kind, text) -> notes.add(text),
            () -> seconds * 1_000_000_000,
            () -> 0);

    QueueCausesTest() {
        queues.end = 10;
    }

    private static Subscriber push(String id, String topic) {
        return new Subscriber(id, Subscriber.Style.PUSH, Map.of(topic, "*", "%RETRY%billing", "*"), true);
    }

    private QueueReportBody after(int duration) {
        for (int i = 5; i < duration; i += 5) {
            seconds += 5;
            tracker.pass();
        }
        seconds += 5;
        return QueueReportBody.decode(tracker.pass().encode());
    }

    private List<String> causesAfter(int duration) {
        List<String> causes = new ArrayList<>();
        Objects.requireNonNull(after(duration).details())
                .causes()
                .forEach((row, all) ->
                        all.forEach(at -> causes.add(row + " " + at.queueId() + " " + LagCause.ofCode(at.code()))));
        return causes;
    }

    @Test
    void mixedSubscriptionsCoverATopicWithoutARowWhicheverHeartbeatWasLast() {
        queues.subscribers = List.of(push("a", "orders"), push("b", "bills"));
        queues.subscribed.add("bills");

        assertThat(causesAfter(30))
                .containsExactlyInAnyOrder(ROW + " 0 MIXED_SUBSCRIPTIONS", "bills@billing 0 MIXED_SUBSCRIPTIONS");
        assertThat(after(5).rows().values()).hasSize(2).allMatch(row -> row.activeMillis() == 30_000);

        queues.subscribers = List.of(push("a", "orders"), push("b", "orders"));
        assertThat(causesAfter(5)).isEmpty();
        assertThat(after(5).rows()).containsOnlyKeys(ROW);
    }

    @Test
    void namesARepeatedClientId() {
        queues.subscribers = List.of(push("a", "orders"), push("a", "orders"));

        assertThat(causesAfter(5)).containsExactly(ROW + " 0 DUPLICATE_CLIENT_IDS");
    }

    @Test
    void onlyAPushConsumerMustCommitInANewQueueAndItHasNinetySeconds() {
        queues.subscribers = List.of(push("a", "orders"));
        after(300);
        queues.readable = 2;
        assertThat(causesAfter(90)).isEmpty();
        assertThat(causesAfter(5)).containsExactly(ROW + " 1 NEVER_READ");

        queues.subscribers = List.of(new Subscriber("pull", Subscriber.Style.PULL, Map.of("orders", "*"), false));
        assertThat(causesAfter(5)).isEmpty();
    }

    @Test
    void aDroppedTopicIncludesItsPopRetriesButNotTheGroupsOtherRetries() {
        List.of("", "_orders", "+bills").forEach(end -> table.put("%RETRY%billing" + end + "@billing", Map.of(0, 1L)));
        queues.subscribers = List.of(push("a", "bills"));

        assertThat(causesAfter(5))
                .containsExactlyInAnyOrder(ROW + " 0 UNSUBSCRIBED", "%RETRY%billing_orders@billing 0 UNSUBSCRIBED");
    }

    @Test
    void aTopicIsNotDroppedIfTheGroupHasStoppedOrAnyConsumerMayReadIt() {
        table.put("bills@billing", Map.of(0, 10L));
        assertThat(causesAfter(5)).isEmpty();

        queues.subscribers =
                List.of(push("a", "bills"), new Subscriber("assigning", Subscriber.Style.PULL, Map.of(), false));
        assertThat(causesAfter(5)).isEmpty();

        queues.subscribers = List.of(push("a", "bills"));
        tracker.popped(ROW, () -> true);
        assertThat(causesAfter(5)).isEmpty();
    }

    @Test
    void aResetOfAStoppedGroupShowsNoConsumer() {
        resetTo6();

        assertThat(Objects.requireNonNull(after(5).details()).groups()).isEmpty();
    }

    private void resetTo6() {
        queues.lockHolder = new QueueClient("a", "127.0.0.1:1");
        after(10);
        table.put(ROW, Map.of(0, 6L));
        tracker.reset(ROW);
    }

    @ParameterizedTest
    @EnumSource
    void whatWasSeenOfAResetIsReportedEvenWithoutLag(ResetSign sign) {
        table.put(ROW, Map.of(0, 10L));
        after(60);
        resets.put(ROW, Map.of(0, new ResetStatus(sign, FakeConsumers.pushConsumer("a"), 10, -1)));

        var details = Objects.requireNonNull(after(5).details());
        ResetObservation seen = ResetObservation.valueOf(sign.name());
        assertThat(details.resets().get(ROW)).containsExactly(new QueueDetails.Reset(0, seen.code(), 10, -1));
        // Nodes of 0.8.0 take the state from the cause.
        assertThat(details.causes().getOrDefault(ROW, List.of()).stream().map(cause -> ResetState.ofCode(cause.code())))
                .isEqualTo(sign.cause == null ? List.of() : List.of(seen.state()));
        assertThat(details.rows().getOrDefault(ROW, List.of()).stream()
                        .map(queue -> Objects.requireNonNull(queue.client()).id()))
                .isEqualTo(seen.state() == ResetState.FOLLOWED ? List.of() : List.of("a"));

        resets.clear();
        assertThat(causesAfter(5)).isEmpty();
    }

    @Test
    void aResetOfATopicThatTheRunningConsumersDoNotReadIsReportedAsSuch() {
        queues.subscribers = List.of(push("a", "other"));
        resets.put(ROW, Map.of(0, new ResetStatus(ResetSign.NO_CONSUMER, null, 5, -1)));

        assertThat(Objects.requireNonNull(after(5).details()).resets().get(ROW))
                .containsExactly(new QueueDetails.Reset(0, ResetObservation.NOT_SUBSCRIBED.code(), 5, -1));
    }

    @Test
    void namesUnreadableQueuesWithoutAnOffsetUntilTheirMessagesExpire() {
        table.put(ROW, Map.of(0, 10L));
        queues.readable = 2;
        after(5);
        queues.readable = 1;
        assertThat(causesAfter(60)).containsExactly(ROW + " 1 REMOVED_QUEUE");
        queues.writable = 3;
        assertThat(causesAfter(5)).containsExactly(ROW + " 1 REMOVED_QUEUE", ROW + " 2 REMOVED_QUEUE");
        queues.start = 10;
        assertThat(causesAfter(5)).isEmpty();
    }

    @Test
    void differentFiltersAreReportedWithoutAnyLag() {
        table.put(ROW, Map.of(0, 10L));
        queues.subscribers = List.of(
                new Subscriber("a", Subscriber.Style.PUSH, Map.of("orders", "B"), true),
                new Subscriber("b", Subscriber.Style.PUSH, Map.of("orders", "A".repeat(300)), true));

        assertThat(Objects.requireNonNull(after(5).details()).filters())
                .containsExactly(Map.entry(ROW, List.of("A".repeat(252) + "...", "B")));
        queues.subscribers = List.of(push("a", "orders"), push("b", "orders"));
        assertThat(Objects.requireNonNull(after(5).details()).filters()).isEmpty();
    }

    /** As after the master's restart, no earlier pass has seen the row. */
    @Test
    void filtersThatDifferInTheFirstPassHaveDroppedNothingBeforeTheGroupsOffset() {
        Subscriber first = new Subscriber("a", Subscriber.Style.PUSH, Map.of("orders", "A"), true);
        queues.subscribers = List.of(first, new Subscriber("b", Subscriber.Style.PUSH, Map.of("orders", "B"), true));
        after(5);
        table.put(ROW, Map.of(0, 10L));
        queues.subscribers = List.of(first);

        after(20);

        assertThat(notes)
                .filteredOn(note -> note.contains("queues="))
                .singleElement()
                .asString()
                .contains("queues=0:5-9 ");
    }

    /** The group's first pull may come before or after the pass that finds the different filters. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aNewGroupsFiltersHaveDroppedNothingBeforeItsFirstPull(int secondsUntilPull) {
        table.clear();
        after(5);
        Subscriber first = new Subscriber("a", Subscriber.Style.PUSH, Map.of("orders", "A"), true);
        queues.subscribers = List.of(first, new Subscriber("b", Subscriber.Style.PUSH, Map.of("orders", "B"), true));
        if (secondsUntilPull > 0) {
            after(secondsUntilPull);
        }
        tracker.pulled(ROW, 0, "a", 6, -1, true);
        tracker.pulled(ROW, 0, "b", 8, -1, true);
        table.put(ROW, Map.of(0, 8L));
        after(5);
        table.put(ROW, Map.of(0, 10L));
        queues.subscribers = List.of(first);

        after(20);

        assertThat(notes)
                .filteredOn(note -> note.contains("queues="))
                .singleElement()
                .asString()
                .contains("queues=0:6-9 ");
    }

    @ParameterizedTest
    @EnumSource(names = {"GROUP_MISSING", "PAUSED", "READ_FORBIDDEN"})
    void aRestrictionCoversATopicWithoutARow(QueueCause restriction) {
        table.clear();
        queues.subscribers = List.of(push("a", "orders"));
        queues.restriction = restriction;

        assertThat(causesAfter(5)).containsExactly(ROW + " 0 " + restriction);
    }

    @Test
    void aBroadcastingConsumerLeavesItsShareUnreadUnlessAllBroadcast() {
        Subscriber broadcasting = new Subscriber("b", Subscriber.Style.BROADCASTING, Map.of("orders", "*"), false);

        queues.subscribers = List.of(push("a", "orders"), broadcasting);
        assertThat(causesAfter(5)).containsExactly(ROW + " 0 MIXED_SUBSCRIPTIONS");
        queues.subscribers = List.of(broadcasting);
        assertThat(causesAfter(5)).containsExactly(ROW + " 0 BROADCASTING");
    }
}
