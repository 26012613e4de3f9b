package io.tidemark.broker.lag;

import static io.tidemark.core.protocol.lag.QueueReportBody.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.QueueClient;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Runs passes on a simulated clock, and reads each report with the nodes' decoder. */
class LagTrackerTest {
    private static final String ROW = "orders@billing";
    private static final long WALL_MILLIS = 1_000_001;
    private static final int TAG = 7;

    private final Map<String, Map<Integer, Long>> table = new HashMap<>();
    private final FakeQueues queues = new FakeQueues();
    private long millis;
    private final LagTracker tracker = new LagTracker(
            () -> table,
            new ExactChanges(table),
            queues,
            Map::of,
            (kind, text) -> {},
            () -> millis * 1_000_000,
            () -> WALL_MILLIS);

    private void commit(String row, int queueId, long offset) {
        table.computeIfAbsent(row, key -> new HashMap<>()).put(queueId, offset);
    }

    private QueueReportBody pass() {
        millis += 5_000;
        return QueueReportBody.decode(tracker.pass().encode());
    }

    private LaggingRow afterPasses(int passes, String row) {
        for (int i = 1; i < passes; i++) {
            pass();
        }
        return Objects.requireNonNull(pass().rows().get(row), row);
    }

    private QueueReportBody.Backlog afterPasses(int passes) {
        return afterPasses(passes, ROW).backlogs().get(0);
    }

    @Test
    void reportsEachQueueOnceAndOnlyThePositionsWithLag() {
        queues.readable = 3;
        queues.start = 10;
        queues.end = 100;
        commit(ROW, 0, 100);
        commit(ROW, 1, 40);
        commit(ROW, 2, 3);
        commit(ROW, 70_000, 3);
        commit(ROW, -1, 3);
        List.of(0, 1, 2).forEach(queueId -> commit("orders@audit", queueId, 100));
        commit("orders@CID_RMQ_SYS_TRANS", 3, 0);
        commit("orders@all@broadcast", 3, 0);

        QueueReportBody report = pass();

        assertThat(report.topics())
                .isEqualTo(
                        Map.of("orders", List.of(new Queue(0, 10, 100), new Queue(1, 10, 100), new Queue(2, 10, 100))));
        assertThat(report.rows()).containsOnlyKeys(ROW);
        // The oldest message of queue 2 that still exists is at offset 10.
        assertThat(afterPasses(1, ROW).backlogs())
                .containsExactly(
                        new QueueReportBody.Backlog(1, 40, false, false, 960_000, 5_000, 0, 0),
                        new QueueReportBody.Backlog(2, 3, false, false, 990_000, 5_000, 0, 0));
        assertThat(queues.reads).isEqualTo(2);
    }

    @Test
    void aMessageWaitsFromItsArrivalAndNotFromTheLastMove() {
        queues.end = 5;
        commit(ROW, 0, 5);
        for (int i = 0; i < 100; i++) {
            assertThat(pass().rows()).isEmpty();
        }
        queues.end = 6;
        assertThat(afterPasses(1).waitingMillis()).isZero();
        queues.end = 9;
        commit(ROW, 1, 9);
        assertThat(afterPasses(6).waitingMillis()).isEqualTo(30_000);
        commit(ROW, 0, 6);
        assertThat(afterPasses(1).waitingMillis()).isZero();
    }

    @Test
    void aDeletedRowIsForgottenEvenIfAnotherTakesItsPlace() {
        queues.end = 5;
        commit(ROW, 0, 1);
        assertThat(afterPasses(3).waitingMillis()).isEqualTo(10_000);
        table.remove(ROW);
        commit("orders@audit", 0, 1);
        pass();

        commit(ROW, 0, 1);
        assertThat(afterPasses(1).waitingMillis()).isZero();
    }

    @Test
    void consumersRunWhileTheySendRequestsOrSubscribeToTheTopic() {
        queues.end = 5;
        commit(ROW, 0, 1);
        queues.subscribed.add("other");
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
        tracker.touch(ROW);
        assertThat(afterPasses(4, ROW).activeMillis()).isEqualTo(15_000);
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
        queues.subscribed.add("orders");
        assertThat(afterPasses(10, ROW).activeMillis()).isEqualTo(45_000);
    }

    @Test
    void aPopOfTheTopicCountsForItsRetryTopicButNotForOtherTopics() {
        String retry = "%RETRY%billing_orders@billing";
        queues.end = 5;
        commit(ROW, 0, 5);
        commit(retry, 0, 1);
        commit("old@billing", 0, 1);
        pass();
        tracker.touch(ROW);
        assertThat(afterPasses(1, retry).activeMillis()).isZero();
        assertThat(afterPasses(1, "old@billing").activeMillis()).isEqualTo(NONE);
    }

    @Test
    void consumersBehindAProxyRunWhileItsConnectionIsOpen() {
        AtomicBoolean open = new AtomicBoolean(true);
        queues.end = 5;
        commit(ROW, 0, 1);
        tracker.popped(ROW, open::get);
        assertThat(afterPasses(13, ROW).activeMillis()).isEqualTo(60_000);
        open.set(false);
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
    }

    @Test
    void aConnectedProxyStandsInForItsIdleConnection() {
        queues.end = 5;
        queues.hasProxy = true;
        commit(ROW, 0, 1);
        tracker.popped(ROW, () -> false);
        assertThat(afterPasses(13, ROW).activeMillis()).isEqualTo(60_000);
        queues.hasProxy = false;
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
    }

    @Test
    void aProxyCountsForTheRetryTopicButNotForOtherTopicsOrGroups() {
        String retry = "%RETRY%billing_orders@billing";
        queues.end = 5;
        queues.hasProxy = true;
        commit(ROW, 0, 5);
        List.of(retry, "old@billing", "orders@audit").forEach(row -> commit(row, 0, 1));
        tracker.popped(ROW, () -> true);
        assertThat(afterPasses(13, retry).activeMillis()).isEqualTo(60_000);
        assertThat(afterPasses(1, "old@billing").activeMillis()).isEqualTo(NONE);
        assertThat(afterPasses(1, "orders@audit").activeMillis()).isEqualTo(NONE);
    }

    @Test
    void aPopOfARegisteredConsumerEndsTheProxysEffect() {
        queues.end = 5;
        queues.hasProxy = true;
        commit(ROW, 0, 1);
        tracker.popped(ROW, () -> true);
        tracker.popped(ROW, null);
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
    }

    @Test
    void aPopOfAnUnknownRowIsNotRemembered() {
        queues.end = 5;
        tracker.popped(ROW, () -> true);
        commit(ROW, 0, 1);
        assertThat(afterPasses(1, ROW).activeMillis()).isEqualTo(NONE);
    }

    @Test
    void onlyAMessageThatMatchesTheTagFilterWaits() {
        queues.end = 120_000;
        queues.filter = Set.of(TAG);
        commit(ROW, 0, 1);
        QueueReportBody.Backlog unmatched = afterPasses(20);
        assertThat(unmatched.filtered()).isTrue();
        assertThat(unmatched.waitingMillis()).isZero();

        queues.filter = null;
        queues.end++;
        assertThat(afterPasses(1).filtered())
                .as("after the consumers have stopped")
                .isTrue();

        queues.tags.put(queues.end++, TAG);
        QueueReportBody.Backlog matched = afterPasses(2);
        assertThat(matched.filtered()).isFalse();
        assertThat(matched.waitingMillis()).isEqualTo(10_000);
    }

    @Test
    void aConsumerThatStartsLaterBringsItsFilter() {
        queues.end = 5;
        commit(ROW, 0, 1);
        assertThat(afterPasses(10).filtered()).isFalse();
        queues.filter = Set.of(TAG);
        queues.subscribed.add("orders");
        assertThat(afterPasses(1).filtered()).isTrue();
    }

    @Test
    void aConsumerThatReturnsWithAWiderFilterHasMessagesWaiting() {
        queues.end = 5;
        queues.filter = Set.of(TAG);
        commit(ROW, 0, 1);
        assertThat(afterPasses(3).filtered()).isTrue();
        queues.filter = Set.of();
        queues.subscribed.add("orders");
        assertThat(afterPasses(1).filtered()).isFalse();
    }

    @Test
    void aMessageDoesNotWaitBeforeItIsComparedWithTheFilter() {
        queues.end = 5;
        queues.filter = Set.of(TAG);
        queues.readable = 15_000;
        for (int i = 0; i < 15_000; i++) {
            commit(ROW, i, 1);
        }
        assertThat(afterPasses(2, ROW).backlogs().stream().allMatch(backlog -> backlog.waitingMillis() == 0))
                .isTrue();
    }

    @Test
    void theEarlierLagIsThirtyToSixtySecondsOld() {
        List<List<Long>> trend = new ArrayList<>();
        for (int i = 0; i <= 12; i++) {
            queues.end = 100 + 10L * i;
            commit(ROW, 0, i);
            QueueReportBody.Backlog backlog = afterPasses(1);
            trend.add(List.of(backlog.earlierLag(), backlog.consumed()));
        }
        assertThat(trend.get(5)).containsExactly(0L, 5L);
        assertThat(trend.get(6)).containsExactly(100L, 6L);
        assertThat(trend.get(11)).containsExactly(100L, 11L);
        assertThat(trend.get(12)).containsExactly(154L, 6L);
    }

    @Test
    void aPositionIsRewoundUntilItIsBackOrFiveMinutesHavePassed() {
        queues.end = 100;
        commit(ROW, 0, 100);
        pass();
        commit(ROW, 0, 10);
        assertThat(afterPasses(60).rewound()).isTrue();
        assertThat(afterPasses(1).rewound()).isFalse();
        commit(ROW, 0, 5);
        assertThat(afterPasses(1).rewound()).isTrue();
        commit(ROW, 0, 10);
        assertThat(afterPasses(1).rewound()).isFalse();
    }

    @Test
    void storeTimesAreReadInTurnsAndOncePerOffset() {
        queues.end = 5;
        queues.readable = 15_000;
        for (int i = 0; i < 15_000; i++) {
            commit(ROW, i, 1);
        }
        assertThat(afterPasses(1, ROW).backlogs().stream()
                        .filter(backlog -> backlog.ageMillis() == NONE)
                        .count())
                .isEqualTo(5_000);
        assertThat(afterPasses(3, ROW).backlogs().stream().allMatch(backlog -> backlog.ageMillis() != NONE))
                .isTrue();
        assertThat(queues.reads).isEqualTo(15_000);
    }

    @Test
    void aReportAtItsLimitKeepsTheRowsThatMayBeStalled() {
        queues.end = 5;
        String padding = "x".repeat(5_000);
        for (int i = 0; i < 1_000; i++) {
            commit("orders@" + padding + i, 0, 1);
        }
        pass();
        List<String> running = List.copyOf(table.keySet()).subList(900, 1_000);
        running.forEach(tracker::touch);
        queues.consumers = 1;
        table.keySet().forEach(row -> tracker.requested(row, 0, row));

        QueueReportBody report = pass();

        assertThat(report.truncated()).isTrue();
        assertThat(report.rows().keySet().containsAll(running)).isTrue();
        assertThat(Objects.requireNonNull(report.details()).truncated()).isTrue();
    }

    private QueueDetails details() {
        return Objects.requireNonNull(pass().details());
    }

    private QueueDetails.Position detail() {
        return Objects.requireNonNull(details().rows().get(ROW)).get(0);
    }

    @Test
    void followsTheReadableQueuesAsTheTopicGrowsAndShrinks() {
        queues.end = 5;
        commit(ROW, 0, 5);
        assertThat(pass().rows()).isEmpty();
        queues.readable = 2;
        assertThat(afterPasses(7))
                .extracting("queueId", "offset", "waitingMillis")
                .containsExactly(1, 0L, 30_000L);
        commit(ROW, 1, 0);
        assertThat(afterPasses(2).waitingMillis()).isEqualTo(5_000);

        queues.readable = 1;
        assertThat(pass().rows()).isEmpty();
        assertThat(details().readable()).isEqualTo(Map.of("orders", 1L));
    }

    @Test
    void namesTheLockHolderOrElseTheLastConsumerOfALaggingQueue() {
        queues.end = 5;
        commit(ROW, 0, 1);
        assertThat(details().rows()).isEmpty();
        tracker.requested(ROW, 0, "first");
        tracker.requested(ROW, 9, "of another queue");
        pass();
        assertThat(detail().client()).isEqualTo(new QueueDetails.Client("first", "address"));
        tracker.requested(ROW, -1, "p".repeat(300));
        assertThat(detail().client()).isEqualTo(new QueueDetails.Client("p".repeat(255), "address"));
        queues.lockHolder = new QueueClient("ordered", "there");
        tracker.requested(ROW, 0, "first");
        assertThat(detail().client()).isEqualTo(new QueueDetails.Client("ordered", "there"));
    }

    @Test
    void theNumberOfConsumersBehindAProxyIsUnknown() {
        commit(ROW, 0, 0);
        assertThat(details().groups()).isEmpty();
        tracker.popped(ROW, () -> true);
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(NONE, 0, 0));
    }

    @Test
    void deadLettersFromJustBeforeAGroupsFirstPassGiveARate() {
        queues.start = 800;
        queues.end = 900;
        queues.deadLetters = 860;
        commit(ROW, 0, 900);
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(0, 860, 60));
    }

    @Test
    void newDeadLettersGiveARateForFiveMinutes() {
        commit(ROW, 0, 0);
        queues.consumers = 2;
        queues.deadLetters = 50;
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(2, 50, 0));
        queues.deadLetters = 61;
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(2, 61, 11));
        millis += 290_000;
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(2, 61, 3));
        assertThat(details().groups().get("billing")).isEqualTo(new QueueDetails.Group(2, 61, 0));
    }

    @Test
    void expiredMessagesAreReportedForAnHourAfterTheConsumerHasJumpedAhead() {
        queues.end = 100;
        commit(ROW, 0, 10);
        pass();
        queues.start = 30;
        pass();
        assertThat(detail().expired()).isEqualTo(20);
        queues.start = 50;
        commit(ROW, 0, 100);
        assertThat(detail().expired()).isEqualTo(40);
        millis += 3_590_000;
        assertThat(detail().expired()).isEqualTo(40);
        assertThat(details().rows()).isEmpty();
    }

    @Test
    void messagesThatWereReadOrFilteredOutDoNotExpire() {
        queues.end = 100;
        queues.filter = Set.of(TAG);
        commit(ROW, 0, 10);
        commit("orders@audit", 0, 100);
        afterPasses(2);
        queues.start = 100;
        commit("orders@audit", 0, 0);
        pass();
        assertThat(details().rows()).isEmpty();
    }
}
