package io.tidemark.raft.write;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.raft.forward.ForwardedOrigin;
import io.tidemark.raft.forward.ForwardedStream;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.table.command.CommitOffsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Commits keep their order while leaders come and go, and batches are returned or lost. */
class BatcherFailoverTest extends BatcherFixture {

    @Test
    void commitWithoutALeaderWaitsAndIsRejectedAtItsDeadline() {
        RecordingCommit waiting = commit("waiting", "a", 1);
        passTime(2499);
        assertThat(waiting.result()).isEmpty();
        passTime(2);
        await().until(() -> waiting.result().equals("UNAVAILABLE"));
    }

    @Test
    void commitThatWaitsIsProposedWhenALeaderAppears() throws InterruptedException {
        RecordingCommit waiting = commit("waiting", "a", 1);
        leadership.follow(OTHER, 3);
        ProposedBatch batch = next(forwarded);
        assertThat(batch.term()).isEqualTo(3);
        batch.applied(9, 1);
        assertThat(waiting.result()).isEqualTo("committed@9");
    }

    @Test
    void returnedBatchIsRequeuedBeforeLaterCommits() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit second = commit("second", "a", 2);
        one.returned();
        passTime(10);
        ProposedBatch again = next(ownLog);

        assertThat(offsets(again.command())).containsExactly(2L);
        again.applied(4, 1);
        assertThat(List.of(first.result(), second.result())).containsExactly("committed@4", "committed@4");
    }

    @Test
    void afterAFailureProposalsWaitForInFlightBatchesToSettle() throws InterruptedException {
        restart(2, 1000, 1000);
        leadership.follow(OTHER, 1);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch one = next(forwarded);
        RecordingCommit second = commit("second", "b", 2);
        ProposedBatch two = next(forwarded);
        one.lost("the test says so");
        RecordingCommit third = commit("third", "c", 3);
        two.returned();
        passTime(10);
        ProposedBatch again = next(forwarded);

        assertThat(first.result()).isEqualTo("OUTCOME_UNKNOWN");
        assertThat(offsets(again.command())).containsExactlyInAnyOrder(2L, 3L);
        again.applied(5, 1);
        assertThat(List.of(second.result(), third.result())).containsExactly("committed@5", "committed@5");
    }

    @Test
    void overtakenReturnedBatchIsRejectedSoNoOffsetMovesBack() throws InterruptedException {
        restart(2, 1000, 1000);
        leadership.lead(1);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit second = commit("second", "a", 2);
        ProposedBatch two = next(ownLog);
        one.returned();
        two.applied(6, 1);
        passTime(10);

        await().until(() -> first.result().equals("BUSY"));
        assertThat(second.result()).isEqualTo("committed@6");
    }

    @Test
    void returnedBatchIsNotProposedBehindALaterOneThatMayBeInTheLog() throws InterruptedException {
        restart(2, 1000, 1000);
        leadership.lead(1);
        RecordingCommit older = commit("older", "a", 1);
        ProposedBatch one = next(ownLog);
        RecordingCommit newer = commit("newer", "a", 2);
        ProposedBatch two = next(ownLog);
        one.returned();
        two.lost("the test says so");
        passTime(10);

        await().until(() -> older.result().equals("BUSY"));
        assertThat(newer.result()).isEqualTo("OUTCOME_UNKNOWN");
        assertThat(ownLog).isEmpty();
    }

    @Test
    void batchesReturnedByAnOldLeaderAreReproposedInOrder() throws InterruptedException {
        leadership.follow(OTHER, 1);
        RecordingCommit first = commit("first", "a", 1);
        ProposedBatch returned = next(forwarded);
        passTime(299);
        leadership.lose();
        leadership.lead(2);
        RecordingCommit second = commit("second", "a", 2);
        assertThat(ownLog).isEmpty();

        returned.returned();
        passTime(10);
        ProposedBatch again = next(ownLog);
        assertThat(offsets(again.command())).containsExactly(2L);
        again.applied(4, 1);
        assertThat(List.of(first.result(), second.result())).containsExactly("committed@4", "committed@4");
    }

    @Test
    void oldestBatchDeterminesHowLongTheOldLeaderWasSilent() throws InterruptedException {
        restart(8, 1000, 1000);
        leadership.follow(OTHER, 1);
        RecordingCommit first = commit("sent when the leader fell silent", "a", 1);
        next(forwarded);
        passTime(290);
        RecordingCommit last = commit("sent before anybody had noticed", "b", 2);
        next(forwarded);
        passTime(10);
        leadership.lead(2);
        RecordingCommit own = commit("own", "c", 3);

        next(ownLog).applied(4, 1);
        assertThat(List.of(first.result(), last.result(), own.result()))
                .containsExactly("OUTCOME_UNKNOWN", "OUTCOME_UNKNOWN", "committed@4");
    }

    @Test
    void forwardedCommitIsReturnedOnLossOfLeadership() throws InterruptedException {
        leadership.lead(3);
        assertThat(batcher.pause(Duration.ofSeconds(10))).isTrue();
        BlockingQueue<ForwardReply> replies = new LinkedBlockingQueue<>();
        CommitOffsets.Builder entry = new CommitOffsets.Builder();
        entry.put(position("a", 0, 1).key().row(), 0, 1);
        ForwardedOrigin origin = new ForwardedOrigin(new ForwardedStream(0), 3, replies::add);
        batcher.submit(PendingCommit.of(entry.build(0), 64, origin, batcher.deadlineFromNow()));
        leadership.lose();

        assertThat(replies.poll(10, TimeUnit.SECONDS))
                .satisfies(reply -> assertThat(reply.isReturned()).isTrue());
    }

    @Test
    void batchInFlightToASilentReplacedLeaderHasAnUnknownOutcome() throws InterruptedException {
        leadership.follow(OTHER, 1);
        RecordingCommit orphan = commit("orphan", "a", 1);
        ProposedBatch batch = next(forwarded);
        passTime(300);
        assertThat(orphan.result()).isEmpty();
        leadership.lose();
        await().until(() -> orphan.result().equals("OUTCOME_UNKNOWN"));

        batch.applied(3, 1); // too late to be reported
        leadership.lead(2);
        RecordingCommit later = commit("later", "a", 2);
        next(ownLog).applied(4, 1);
        assertThat(later.result()).isEqualTo("committed@4");
    }

    @Test
    void pauseHoldsCommitsBackUntilLeadershipHasMoved() throws InterruptedException {
        leadership.lead(1);
        assertThat(batcher.pause(Duration.ofSeconds(10))).isTrue();
        RecordingCommit held = commit("held", "a", 1);
        leadership.follow(OTHER, 2);
        batcher.resume();
        next(forwarded).applied(2, 1);
        assertThat(ownLog).isEmpty();
        assertThat(held.result()).isEqualTo("committed@2");
    }

    @Test
    void routeChangesOnlyAfterInFlightBatchesComplete() throws InterruptedException {
        restart(2, 1000, 1000);
        leadership.lead(1);
        RecordingCommit inFlight = commit("in flight", "a", 1);
        ProposedBatch one = next(ownLog);
        leadership.follow(OTHER, 2);
        RecordingCommit later = commit("later", "a", 2);
        one.applied(3, 1);
        next(forwarded).applied(4, 1);
        assertThat(List.of(inFlight.result(), later.result())).containsExactly("committed@3", "committed@4");
    }
}
