package io.tidemark.broker.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.QueueClient;
import io.tidemark.core.protocol.lag.QueueDetails.Read;
import io.tidemark.core.protocol.lag.QueueReportBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a broker reports about consumers that have pulled more than they have committed. One message arrives per second. */
class ReadAheadTest {
    private static final String ROW = "orders@billing";

    private final Map<String, Map<Integer, Long>> table = new HashMap<>(Map.of(ROW, Map.of(0, 0L)));
    private final FakeQueues queues = new FakeQueues();
    private final List<String> history = new ArrayList<>();
    private long seconds;
    private final LagTracker tracker = new LagTracker(
            () -> table,
            new ExactChanges(table),
            queues,
            Map::of,
            (kind, text) -> history.add(text),
            () -> seconds * 1_000_000_000,
            () -> 0);

    private QueueReportBody report = new QueueReportBody(false, Map.of(), Map.of());
    private long longestWaitMillis;

    private void consumer(Subscriber.Style style) {
        queues.subscribers = List.of(new Subscriber("c", style, Map.of(), false));
    }

    /** @param commitSeconds the interval of the commits that move the offset; 0 for none */
    private void run(int duration, int pullsPerPass, int commitSeconds) {
        for (int i = 0; i < duration; i += 5) {
            seconds += 5;
            if (commitSeconds > 0 && seconds % commitSeconds == 0) {
                table.put(ROW, Map.copyOf(queues.pulled));
            }
            queues.end += 5;
            queues.pulled.put(0, Math.min(queues.end, queues.pulled.getOrDefault(0, 0L) + pullsPerPass));
            tracker.touch(ROW);
            tracker.requested(ROW, 0, "c");
            report = QueueReportBody.decode(tracker.pass().encode());
            longestWaitMillis = Math.max(longestWaitMillis, backlog().waitingMillis());
        }
    }

    private QueueReportBody.Backlog backlog() {
        return Objects.requireNonNull(report.rows().get(ROW)).backlogs().get(0);
    }

    private List<Read> reads() {
        return Objects.requireNonNull(report.details()).reads().getOrDefault(ROW, List.of());
    }

    @Test
    void noMessageWaitsForAStreamJobBetweenItsCheckpoints() {
        consumer(Subscriber.Style.PULL);

        run(3_670, 5, 180);

        assertThat(longestWaitMillis).isZero();
        assertThat(backlog().earlierLag()).isZero();
        assertThat(reads()).containsExactly(new Read(0, 3_670, Read.UNCOMMITTED));
    }

    @Test
    void messagesWaitForAJobThatHasStoppedPulling() {
        consumer(Subscriber.Style.PULL);
        run(60, 5, 180);

        run(30, 0, 180);

        assertThat(backlog().waitingMillis()).isEqualTo(30_000);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "180, 360"})
    void messagesWaitForAConsumerThatStillFetchesOnceItsCommitIsOverdue(int commitSeconds, int dueSeconds) {
        consumer(Subscriber.Style.PULL);
        run(900, 5, commitSeconds);

        run(dueSeconds + 30, 5, 0);

        assertThat(backlog().waitingMillis()).isEqualTo(30_000);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "20, false"})
    void aJobFallsBehindOnlyIfItsUnreadMessagesGrow(int pullsPerPass, boolean grows) {
        consumer(Subscriber.Style.PULL);
        queues.end = 10_000;

        run(120, pullsPerPass, 180);

        assertThat(backlog().earlierLag()).isPositive();
        assertThat(queues.end > backlog().earlierLag()).isEqualTo(grows);
    }

    @Test
    void thePullsOfAPushConsumerShowOnlyThatItsMessageBlocksIt() {
        consumer(Subscriber.Style.PUSH);

        run(35, 5, 0);

        assertThat(backlog().waitingMillis()).isEqualTo(30_000);
        assertThat(reads()).containsExactly(new Read(0, 35, Read.BLOCKED));
        queues.lockHolder = new QueueClient("c", "address");
        run(5, 5, 0);
        assertThat(reads()).containsExactly(new Read(0, 40, Read.BLOCKED_IN_ORDER));
    }

    @Test
    void aMessageThatWasNeverPulledBlocksNothing() {
        consumer(Subscriber.Style.PUSH);

        run(35, 0, 0);

        assertThat(reads()).isEmpty();
    }

    @Test
    void aConsumerOfAnUnknownKindIsNeverSaidToBeBlocked() {
        run(35, 5, 0);

        assertThat(reads()).isEmpty();
    }

    @Test
    void theLockOfAKilledConsumerIsNamedAndItsMessageIsNotBlamed() {
        consumer(Subscriber.Style.PUSH);
        queues.consumers = 1;
        queues.lockHolder = new QueueClient("killed", "");
        run(35, 5, 0);
        assertThat(reads()).isEmpty();
        assertThat(Objects.requireNonNull(report.details()).causes().get(ROW))
                .extracting("code")
                .containsExactly(13L);

        queues.lockHolder = new QueueClient("c", "address");
        run(5, 5, 0);
        assertThat(reads()).as("the successor has only just got the message").isEmpty();
        run(20, 5, 0);
        assertThat(reads()).hasSize(1);
    }

    @Test
    void theHistoryGetsTheStartAndTheEndOfDifferentFilters() {
        queues.subscribers = Stream.of("A", "A||B")
                .map(filter -> new Subscriber(filter, Subscriber.Style.PUSH, Map.of("orders", filter), false))
                .toList();
        run(60, 5, 0);
        queues.subscribers = queues.subscribers.subList(1, 2);
        run(60, 5, 0);
        assertThat(history)
                .satisfiesExactly(
                        start -> assertThat(start).endsWith("'A' and 'A||B' (group=billing)"),
                        end -> assertThat(end).contains("no longer"));
    }
}
