package io.tidemark.broker.lag;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.QueueClient;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueTurns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a broker reports about a consumer whose threads serve four queues of 1,000 old messages in turn. */
class TurnsTest {
    private static final String ROW = "orders@billing";
    private static final int QUEUES = 4;

    private final Map<Integer, Long> offsets = new HashMap<>(Map.of(0, 0L, 1, 0L, 2, 0L, 3, 0L));
    private final Map<String, Map<Integer, Long>> table = new HashMap<>(Map.of(ROW, Map.copyOf(offsets)));
    private final FakeQueues queues = new FakeQueues();
    private long millis = 10_000_000;
    private final LagTracker tracker = new LagTracker(
            () -> table,
            new ExactChanges(table),
            queues,
            Map::of,
            (kind, text) -> {},
            () -> millis * 1_000_000,
            () -> millis);

    private final Set<Integer> begun = new TreeSet<>();
    private QueueDetails details;

    TurnsTest() {
        queues.readable = QUEUES;
        queues.end = 1_000;
        queues.subscribers = List.of(new Subscriber("c", Subscriber.Style.PUSH, Map.of("orders", "*"), true));
        details = requireNonNull(QueueReportBody.decode(tracker.pass().encode()).details());
    }

    /** All pulls take place between two passes. */
    private void pullInRounds() {
        for (long offset = 0; offset <= 320; offset += 32) {
            for (int queueId = 0; queueId < QUEUES; queueId++) {
                millis++;
                if (tracker.needsPull(offset, 0)) {
                    tracker.pulled(ROW, queueId, "c", offset, 0, true);
                }
                queues.pulled.put(queueId, offset + 32);
            }
        }
    }

    private void pass() {
        millis += 5_000;
        table.put(ROW, Map.copyOf(offsets));
        tracker.touch(ROW);
        offsets.keySet().forEach(queueId -> tracker.requested(ROW, queueId, "c"));
        details = requireNonNull(QueueReportBody.decode(tracker.pass().encode()).details());
        QueueTurns turns = details.turns();
        if (turns != null) {
            turns.rows().getOrDefault(ROW, List.of()).stream()
                    .filter(QueueTurns.Turn::begun)
                    .forEach(turn -> begun.add(turn.queueId()));
        }
    }

    /** Gives each queue but the blocked one its turns, in which it moves by 8 messages per pass. */
    private void work(int rounds, int passesPerTurn, int blocked) {
        for (int turn = 0; turn < rounds * QUEUES; turn++) {
            for (int i = 0; i < passesPerTurn && turn % QUEUES != blocked; i++) {
                offsets.merge(turn % QUEUES, 8L, Long::sum);
                pass();
            }
        }
    }

    private List<QueueTurns.Worker> workers() {
        QueueTurns turns = details.turns();
        return turns == null ? List.of() : turns.workers().getOrDefault("billing", List.of());
    }

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 12"})
    void noQueueIsBegunWhileItWaitsForItsTurn(boolean isOrdered, int passesPerTurn) {
        queues.lockHolder = isOrdered ? new QueueClient("c", "address") : null;
        pullInRounds();
        pass();

        work(3, passesPerTurn, -1);

        assertThat(begun).isEmpty();
        assertThat(requireNonNull(details.turns()).rows().get(ROW))
                .extracting(QueueTurns.Turn::queueId)
                .contains(0);
        assertThat(workers()).singleElement().satisfies(worker -> {
            assertThat(worker.clientId()).isEqualTo("c");
            assertThat(worker.queuedMillis()).isGreaterThan(3L * passesPerTurn * 5_000);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 12"})
    void aMessageIsBegunOnceLaterOnesAreFinished(boolean isOrdered, int passesPerTurn) {
        queues.lockHolder = isOrdered ? new QueueClient("c", "address") : null;
        pullInRounds();
        pass();

        work(4, passesPerTurn, 2);

        assertThat(begun).containsExactly(2);
    }

    @Test
    void aBacklogWaitsAtItsConsumerOnlyFromItsPull() {
        for (int i = 0; i < 100; i++) {
            pass();
        }
        pullInRounds();
        pass();

        offsets.put(0, 8L);
        pass();

        assertThat(workers()).hasSize(1);
        assertThat(requireNonNull(details.turns()).rows().get(ROW))
                .hasSize(3)
                .allMatch(turn -> turn.queuedMillis() < 11_000);
    }

    @Test
    void aConsumerIsAWorkerFromItsFirstCommit() {
        pullInRounds();
        offsets.put(0, 8L);

        pass();

        assertThat(workers()).hasSize(1);
    }

    @Test
    void aConsumerThatHangsIsNoWorkerAfterThirtySeconds() {
        pullInRounds();
        pass();
        work(1, 4, -1);

        for (int i = 0; i < 5; i++) {
            pass();
        }
        assertThat(workers()).hasSize(1);
        pass();
        assertThat(workers()).isEmpty();
    }

    @Test
    void theEndOfABacklogCountsAsWork() {
        queues.end = 352;
        pullInRounds();
        for (int i = 0; i < 4; i++) {
            pass();
        }

        offsets.put(0, queues.end);
        pass();

        assertThat(workers()).hasSize(1);
    }

    @Test
    void aFastConsumerOfOldMessagesDoesNotHideABlockedOne() {
        queues.pulled.put(0, 10L);
        for (long offset = 100; offset <= 900; offset += 100) {
            offsets.put(1, offset);
            queues.pulled.put(1, offset + 10);
            pass();
        }

        assertThat(begun).containsExactly(0);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1000, false"})
    void aConsumerThatGetsMessagesAndNeverCommitsIsNamed(long start, boolean isNamed) {
        queues.subscribers = List.of(
                new Subscriber("c", Subscriber.Style.PUSH, Map.of("orders", "*"), true),
                new Subscriber("lite", Subscriber.Style.PULL, Map.of("orders", "*"), false));
        offsets.replaceAll((queueId, offset) -> queues.end);
        offsets.remove(3);
        tracker.pulled(ROW, 3, "lite", start, -1, false);

        for (int i = 0; i < 21; i++) {
            pass();
        }

        assertThat(details.causes())
                .isEqualTo(
                        isNamed
                                ? Map.of(ROW, List.of(new QueueDetails.Cause(3, LagCause.NEVER_READ.code())))
                                : Map.of());
        assertThat(details.rows().get(ROW))
                .containsExactly(new QueueDetails.Position(3, 0, new QueueDetails.Client("lite", "address")));
    }
}
