package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claimant;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers' writes in a batcher whose entries the test applies by hand. */
class BrokerWriteBatchingTest extends BatcherFixture {

    @BeforeEach
    void claimAndLead() {
        table.apply(1, 1, 0, editor -> editor.putClaim("b", new Claimant(0, "host", 1, false), 0));
        restart(8, 10_000, 1_000);
        leadership.lead(1);
    }

    private RecordingChange write(long sequence, String row, int queues) {
        return submit(change(sequence, row, queues));
    }

    private TableChange change(long sequence, String row, int queues) {
        BrokerRows.Builder rows = new BrokerRows.Builder("b").row(row, false);
        IntStream.range(0, queues).forEach(queueId -> rows.put(queueId, sequence));
        return TableChange.write(
                new BrokerWrite(1, sequence, table.summary().index(), 0, BrokerWrite.NO_MARK, 0, rows.build()));
    }

    private RecordingChange submit(TableChange write) {
        RecordingChange listener = new RecordingChange();
        batcher.submit(PendingChange.of(write, listener, batcher.deadlineFromNow()));
        return listener;
    }

    private void apply(ProposedBatch batch) {
        long index = table.summary().index() + 1;
        batch.applied(index, table.apply(index, 1, 0, batch.command()::applyTo));
    }

    @Test
    void writesAndCommitsAreInFlightTogether() throws InterruptedException {
        write(1, "t@g", 1);
        commit("commit", "topic", 1);
        write(2, "t@g", 1);

        assertThat(List.of(next(ownLog), next(ownLog), next(ownLog)))
                .extracting(batch -> batch.command().getClass().getSimpleName())
                .containsExactly("WriteBrokerOffsets", "CommitOffsets", "WriteBrokerOffsets");
    }

    @Test
    void sixteenSmallWritesShareOneSlotOfTheWindow() throws InterruptedException {
        IntStream.rangeClosed(1, 140).forEach(sequence -> write(sequence, "t@g", 1));

        ProposedBatch first = next(ownLog);
        for (int i = 1; i < 16 * 8; i++) {
            next(ownLog);
        }
        assertThat(batcher.entriesInFlight()).isEqualTo(16 * 8);

        apply(first);
        next(ownLog);
        assertThat(batcher.entriesInFlight()).isEqualTo(16 * 8);
    }

    @Test
    void writesThatMayWaitAreProposedTogetherEveryFiveMilliseconds() throws InterruptedException {
        submit(change(1, "t@g", 1).waitingForOthers());
        next(ownLog);
        submit(change(2, "t@g", 1).waitingForOthers());
        submit(change(3, "t@g", 1).waitingForOthers());
        passTime(4);
        assertThat(ownLog.poll(50, TimeUnit.MILLISECONDS)).isNull();

        passTime(1);
        assertThat(List.of(next(ownLog), next(ownLog)))
                .extracting(ProposedBatch::proposedNanos)
                .containsOnly(5_000_000L);
    }

    @Test
    void anyOtherWriteEndsTheWaitAndKeepsItsPlace() throws InterruptedException {
        submit(change(1, "t@g", 1).waitingForOthers());
        next(ownLog);
        submit(change(2, "t@g", 1).waitingForOthers());
        commit("commit", "topic", 1);

        assertThat(List.of(next(ownLog), next(ownLog)))
                .extracting(batch -> batch.command().getClass().getSimpleName())
                .containsExactly("WriteBrokerOffsets", "CommitOffsets");
    }

    @Test
    void theQueueHasAPlaceForEachBrokersWriteWhateverItsRows() throws InterruptedException {
        restart(8, 3, 1_000);
        batcher.pause(Duration.ZERO);
        BrokerRows.Builder rows = new BrokerRows.Builder("b");
        IntStream.range(0, 100).forEach(row -> rows.row("t@g" + row, false).put(0, 1));
        TableChange write = TableChange.advance(1, 1, rows.build());

        submit(write);
        submit(write);
        assertThat(batcher.overload()).isNull();
        submit(write);
        assertThat(batcher.overload()).extracting(StoreFailure::kind).isEqualTo(FailureKind.BUSY);
    }

    @Test
    void brokersAreTurnedAwayLongBeforeTheQueueIsFull() throws InterruptedException {
        batcher.pause(Duration.ZERO);
        while (batcher.queuedBytes() < OffsetCommitBatcher.BROKER_BYTES_MAX) {
            assertThat(batcher.overload()).isNull();
            write(1, "t@g", 60_000);
        }

        assertThat(batcher.overload()).extracting(StoreFailure::kind).isEqualTo(FailureKind.BUSY);
    }

    @Test
    void aWriteInFlightCountsAgainstTheCapacity() throws InterruptedException {
        write(1, "t@g", 600);
        ProposedBatch first = next(ownLog);
        RecordingChange tooMany = write(2, "u@g", 600);
        RecordingChange known = write(3, "t@g", 600);
        apply(first);
        apply(next(ownLog));

        assertThat(List.of(tooMany.result(), known.result())).containsExactly("NO_SPACE", "changed@3:600");
        assertThat(new TableCapacity(table, 1_000, Long.MAX_VALUE).free().positions())
                .isEqualTo(400);
    }

    @Test
    void aWriteToAHeldPositionIsProposedAndReleasesIt() throws InterruptedException {
        table.apply(2, 1, 0, editor -> editor.putHeld("t@g@b", 0, 0));
        write(1, "t@g", 1);
        apply(next(ownLog));

        assertThat(table.held()).isZero();
    }

    @Test
    void entriesThatTimeOutKeepTheirSlotsUntilTheyAreApplied() throws InterruptedException {
        restart(2, 10_000, 1_000);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch oldest = next(ownLog);
        passTime(100);
        RecordingCommit second = commit("second", "b", 1);
        next(ownLog);

        passTime(2_400);
        await().untilAsserted(() -> assertThat(first.result()).contains("OUTCOME_UNKNOWN"));
        passTime(100);
        await().untilAsserted(() -> assertThat(second.result()).contains("OUTCOME_UNKNOWN"));
        write(1, "t@g", 1);

        assertThat(ownLog.poll(200, TimeUnit.MILLISECONDS))
                .as("a retry behind a full log")
                .isNull();
        apply(oldest);
        next(ownLog);
    }

    @Test
    void theWaitingTimeIsTheAgeOfTheOldestWriteInFlight() throws InterruptedException {
        batcher.pause(Duration.ZERO);
        write(1, "t@g", 1);
        passTime(30);
        ProposedBatch batch = next(ownLog);
        passTime(40);
        assertThat(batcher.waitingNanos()).isEqualTo(70_000_000);

        apply(batch);
        assertThat(batcher.waitingNanos()).isZero();
    }
}
