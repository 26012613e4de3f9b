package io.tidemark.raft.write;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the batcher makes one entry of, its bounds, and its end. */
class OffsetCommitBatcherTest extends BatcherFixture {

    @Test
    void commitsThatQueueBehindAFullWindowShareTheNextEntry() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit second = commit("second", "b", 2);
        RecordingCommit third = commit("third", "c", 3);
        one.applied(7, 1);
        ProposedBatch two = next(ownLog);

        assertThat(two.writes()).hasSize(2);
        two.applied(8, 1);
        assertThat(List.of(first.result(), second.result(), third.result()))
                .containsExactly("committed@7", "committed@8", "committed@8");
    }

    @Test
    void commitsShareAnEntryUntilTheFirstBurstEnds() throws InterruptedException {
        leadership.lead(1);
        commit("nothing else is to wake it up", "a", 1);
        next(ownLog).applied(1, 1);
        Queue<Runnable> burstEnds = new ArrayDeque<>();
        afterBurst = burstEnds::add;
        commit("first", "a", 1);
        while (burstEnds.isEmpty()) {
            // The batcher was on its feet, and took it without being woken up.
            next(ownLog).applied(1, 1);
            commit("first", "a", 1);
        }
        Queue<Runnable> endsOfAnother = new ArrayDeque<>();
        afterBurst = endsOfAnother::add;
        commit("second, of another burst", "b", 2);
        commit("third", "c", 3);
        assertThat(ownLog).isEmpty();

        endsOfAnother.remove().run();
        assertThat(offsets(next(ownLog).command())).containsExactly(1L, 2L, 3L);
    }

    private static Position[] queuesOf(String topic, int queues) {
        return IntStream.range(0, queues)
                .mapToObj(queueId -> position(topic, queueId, 1))
                .toArray(Position[]::new);
    }

    /** If a leader rejects a batch for a position that this node's table lacks, it does not name the position. */
    @Test
    void partlyRejectedBatchCommitsItsValidCommits() throws InterruptedException {
        assertThat(batcher.pause(Duration.ofSeconds(10))).isTrue();
        List<RecordingCommit> commits = Stream.of("a", "b", "guilty", "d")
                .map(topic -> commit(topic, topic, 1))
                .toList();
        leadership.follow(OTHER, 1);
        batcher.resume();
        List<Integer> sizes = new ArrayList<>();
        while (commits.stream().anyMatch(commit -> commit.result().isEmpty())) {
            ProposedBatch batch = next(forwarded);
            sizes.add(batch.writes().size());
            if (rows(batch.command()).contains("guilty@group")) {
                batch.rejectedForSome(new StoreFailure(FailureKind.HELD, "one of them"));
            } else {
                batch.applied(sizes.size(), batch.positions());
            }
        }

        assertThat(sizes).containsExactly(4, 2, 2, 1, 1);
        assertThat(commits.stream().map(RecordingCommit::result))
                .containsExactly("committed@2", "committed@2", "HELD", "committed@5");
    }

    private static List<String> rows(Command command) {
        List<String> rows = new ArrayList<>();
        ((CommitOffsets) command).forEach((row, queueId, offset) -> rows.add(row));
        return rows;
    }

    @Test
    void lastDuplicatePositionWinsAndAllWaitersComplete() throws InterruptedException {
        leadership.lead(1);
        commit("fills the window", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit older = commit("older", "b", 5);
        RecordingCommit newer = commit("newer", "b", 4);
        one.applied(1, 1);
        ProposedBatch two = next(ownLog);

        assertThat(offsets(two.command())).containsExactly(4L);
        two.applied(2, 1);
        assertThat(List.of(older.result(), newer.result())).containsExactly("committed@2", "committed@2");
    }

    @Test
    void eachBatchReportsItsQueueAndLogTimeOnce() throws InterruptedException {
        leadership.lead(1);
        commit("fills the window", "a", 1);
        ProposedBatch one = next(ownLog);
        commit("first", "b", 1);
        passTime(5);
        commit("second", "c", 1);
        passTime(2);
        one.applied(1, 1);
        ProposedBatch two = next(ownLog);
        passTime(3);
        two.applied(2, 2);

        assertThat(observed)
                .containsExactly(
                        "applied=true requests=1 positions=1 queue=PT0S log=PT0.007S",
                        "applied=true requests=2 positions=2 queue=PT0.007S log=PT0.003S");
    }

    @Test
    void commitTimesOutIfTheLogDoesNotRespond() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit stuck = commit("stuck", "a", 1);
        next(ownLog);
        passTime(2501);
        await().until(() -> stuck.result().equals("OUTCOME_UNKNOWN"));
        await().until(() -> observed.equals(List.of("applied=false requests=1 positions=1 queue=PT0S log=PT2.501S")));
    }

    @Test
    void beyondTheBoundACommitIsRejectedAsBusyAtOnce() throws InterruptedException {
        restart(1, 2, 1000);
        leadership.lead(1);
        RecordingCommit inFlight = commit("in flight", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit second = commit("second", "b", 1);
        RecordingCommit third = commit("third", "c", 1);
        RecordingCommit beyond = commit("beyond", "d", 1);

        assertThat(beyond.result()).isEqualTo("BUSY");
        one.applied(1, 1);
        next(ownLog).applied(2, 1);
        assertThat(List.of(inFlight.result(), second.result(), third.result()))
                .containsExactly("committed@1", "committed@2", "committed@2");
    }

    @Test
    void positionLimitRejectsOnlyNewPositions() throws InterruptedException {
        requireRoomForOnePosition(1);
    }

    private void requireRoomForOnePosition(long positionsMax) throws InterruptedException {
        restart(4, 1000, positionsMax);
        leadership.lead(1);
        RecordingCommit known = commit("known", "a", 1);
        ProposedBatch one = next(ownLog);
        table.apply(1, 1, 0, one.command()::applyTo);
        one.applied(1, 1);

        RecordingCommit beyond = commit("beyond", "b", 1);
        RecordingCommit again = commit("again", "a", 2);
        next(ownLog).applied(2, 1);
        assertThat(List.of(known.result(), beyond.result(), again.result()))
                .containsExactly("committed@1", "NO_SPACE", "committed@2");
    }

    /** All nodes would run out of memory at the same entry, and again at each start. */
    @Test
    void heapLimitRejectsOnlyNewPositions() throws InterruptedException {
        heapBytesMax = 1;
        requireRoomForOnePosition(1000);
    }

    @Test
    void drainRejectsNewCommitsAndCompletesEarlierOnes() throws Exception {
        leadership.lead(1);
        RecordingCommit inFlight = commit("in flight", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit queued = commit("queued", "b", 2);
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        Thread stopping = new Thread(() -> {
            try {
                drained.complete(batcher.drain(Duration.ofSeconds(30)));
            } catch (InterruptedException e) {
                drained.completeExceptionally(e);
            }
        });
        stopping.start();
        await().until(() -> commit("late", "c", 3).result().equals("UNAVAILABLE"));
        assertThat(drained).isNotDone();

        one.applied(7, 1);
        next(ownLog).applied(8, 1);
        stopping.join();

        assertThat(drained.get()).isTrue();
        assertThat(List.of(inFlight.result(), queued.result())).containsExactly("committed@7", "committed@8");
    }

    @Test
    void closeRejectsQueuedCommitsAndFailsInFlightOnesAsUnknown() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit inFlight = commit("in flight", "a", 1);
        next(ownLog);
        RecordingCommit waiting = commit("waiting", "b", 1);
        batcher.close();
        assertThat(List.of(inFlight.result(), waiting.result())).containsExactly("OUTCOME_UNKNOWN", "UNAVAILABLE");
    }

    @Test
    void closeRejectsAReturnedBatchWhileAnotherIsInFlight() throws InterruptedException {
        restart(2, 1000, 1000);
        leadership.lead(1);
        RecordingCommit first = commit("first", "a", 1);
        next(ownLog);
        RecordingCommit second = commit("second", "b", 2);
        next(ownLog).returned();
        batcher.close();
        assertThat(List.of(first.result(), second.result())).containsExactly("OUTCOME_UNKNOWN", "UNAVAILABLE");
    }

    @Test
    void throwingListenerDoesNotBlockOtherResults() throws InterruptedException {
        leadership.lead(1);
        commit("fills the window", "z", 1);
        ProposedBatch one = next(ownLog);
        batcher.submit(new PendingCommit(
                List.of(position("a", 0, 1)),
                64,
                WriteOrigin.ofCommit(new CommitListener() {
                    @Override
                    public void committed(long revision) {
                        throw new IllegalStateException("cannot be told");
                    }

                    @Override
                    public void failed(StoreFailure failure) {
                        throw new IllegalStateException("cannot be told");
                    }
                }),
                batcher.deadlineFromNow()));
        RecordingCommit other = commit("other", "b", 1);
        one.applied(1, 1);
        next(ownLog).applied(2, 1);
        assertThat(other.result()).isEqualTo("committed@2");
        RecordingCommit later = commit("later", "c", 1);
        next(ownLog).applied(3, 1);
        assertThat(later.result()).isEqualTo("committed@3");
    }

    @Test
    void commitLargerThanAnEntryCountsAgainstTheTablesBound() {
        restart(1, 1000, 150);
        leadership.lead(1);
        RecordingCommit large = new RecordingCommit("large", queuesOf("a", 200));
        batcher.submit(large.pending(batcher.deadlineFromNow()));
        await().until(() -> large.result().equals("NO_SPACE"));
        assertThat(ownLog).isEmpty();
    }
}
