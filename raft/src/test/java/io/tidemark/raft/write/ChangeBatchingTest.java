package io.tidemark.raft.write;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.forward.CommitForwarder;
import io.tidemark.raft.forward.ForwardedCommitReceiver;
import io.tidemark.raft.forward.ForwardedOrigin;
import io.tidemark.raft.forward.ForwardedStream;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.ReleaseOffsets;
import io.tidemark.table.command.ResetOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes among commits, in a batcher whose entries the test applies by hand. */
class ChangeBatchingTest extends BatcherFixture {

    private long index;

    @BeforeEach
    void widenWindow() {
        restart(8, 10_000, 1_000);
    }

    private RecordingCommit commit(String topic, long offset) {
        return commit(topic, topic, offset);
    }

    private RecordingChange change(TableChange change) {
        RecordingChange listener = new RecordingChange();
        batcher.submit(PendingChange.of(change, listener, batcher.deadlineFromNow()));
        return listener;
    }

    private static TableChange reset(String topic, long offset) {
        return TableChange.reset(List.of(position(topic, 0, offset)));
    }

    /** Applies an entry to the table, and notifies its listeners. */
    private void apply(ProposedBatch batch) {
        index++;
        int changed = table.apply(index, 1, 0, batch.command()::applyTo);
        batch.applied(index, changed);
    }

    @Test
    void changeKeepsItsOrderAndIsInFlightAlone() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit before = commit("a", 1);
        ProposedBatch one = next(ownLog);
        RecordingChange change = change(TableChange.delete(new RowSelection("", "group", "")));
        RecordingCommit behind = commit("b", 2);

        assertThat(ownLog.poll(50, TimeUnit.MILLISECONDS)).isNull();
        apply(one);
        ProposedBatch two = next(ownLog);
        assertThat(two.command()).isInstanceOf(DeleteOffsets.class);
        assertThat(two.command().timeMillis()).isEqualTo(TIME_MILLIS);
        assertThat(ownLog.poll(50, TimeUnit.MILLISECONDS)).isNull();
        apply(two);
        ProposedBatch three = next(ownLog);
        assertThat(three.command()).isInstanceOf(CommitOffsets.class);
        apply(three);

        assertThat(List.of(before.result(), change.result(), behind.result()))
                .containsExactly("committed@1", "changed@2:1", "committed@3");
    }

    @Test
    void commitsToAResetPositionAreRejectedUntilItIsReleased() throws InterruptedException {
        leadership.lead(1);
        RecordingChange reset = change(reset("a", 5));
        RecordingCommit early = commit("a", 9);
        ProposedBatch one = next(ownLog);
        assertThat(one.command()).isInstanceOf(ResetOffsets.class);
        apply(one);
        await().until(() -> early.result().equals("HELD"));
        assertThat(reset.result()).isEqualTo("changed@1:1");

        RecordingCommit held = commit("a", 10);
        RecordingCommit other = commit("b", 1);
        apply(next(ownLog));
        assertThat(List.of(held.result(), other.result())).containsExactly("HELD", "committed@2");

        change(TableChange.release(List.of(position("a", 0, 0).key())));
        ProposedBatch release = next(ownLog);
        assertThat(release.command()).isInstanceOf(ReleaseOffsets.class);
        apply(release);
        RecordingCommit free = commit("a", 6);
        apply(next(ownLog));
        assertThat(free.result()).isEqualTo("committed@4");
    }

    @Test
    void commitThatSparesResetsIsRejectedAfterAReleaseUntilAnotherCommitFollows() throws InterruptedException {
        leadership.lead(1);
        change(TableChange.raiseFormatLevel(FormatLevel.HISTORY));
        apply(next(ownLog));
        change(reset("a", 5));
        apply(next(ownLog));
        change(TableChange.release(List.of(position("a", 0, 0).key())));
        apply(next(ownLog));

        RecordingCommit unaware = new RecordingCommit("unaware", position("a", 0, 9)).sparingResets();
        batcher.submit(unaware.pending(batcher.deadlineFromNow()));
        await().until(() -> unaware.result().equals("HELD"));

        commit("a", 5);
        apply(next(ownLog));
        RecordingCommit later = new RecordingCommit("later", position("a", 0, 6)).sparingResets();
        batcher.submit(later.pending(batcher.deadlineFromNow()));
        apply(next(ownLog));
        assertThat(later.result()).isEqualTo("committed@5");
    }

    @Test
    void aBatchWithOneHeldPositionIsRejectedWhole() throws InterruptedException {
        leadership.lead(1);
        change(reset("a", 5));
        apply(next(ownLog));

        RecordingCommit batch = new RecordingCommit("batch", position("b", 0, 1), position("a", 0, 9));
        batcher.submit(batch.pending(batcher.deadlineFromNow()));

        await().until(() -> batch.result().equals("HELD"));
        assertThat(ownLog).isEmpty();
    }

    @Test
    void aForwardedBatchWithAHeldPositionIsRejected() throws InterruptedException {
        leadership.lead(1);
        change(reset("a", 5));
        apply(next(ownLog));
        List<ForwardReply> replies = new CopyOnWriteArrayList<>();
        CommitOffsets command =
                new CommitOffsets.Builder().put(position("a", 0, 0).key(), 9).build(0);

        batcher.submit(PendingCommit.of(
                command,
                CommandCodec.encodedBytes(command),
                new ForwardedOrigin(new ForwardedStream(0), 1, replies::add),
                batcher.deadlineFromNow()));

        await().until(() -> replies.size() == 1);
        assertThat(replies.get(0).failureKind()).isEqualTo("HELD");
    }

    /** Its own table may not know yet that the position was let go. */
    @Test
    void followerForwardsACommitToAHeldPositionInItsOwnBatch() throws InterruptedException {
        table.apply(
                ++index,
                1,
                0,
                editor -> editor.putHeld(position("a", 0, 0).key().row(), 0, 5));
        assertThat(batcher.pause(Duration.ofSeconds(10))).isTrue();
        RecordingCommit before = commit("b", 1);
        RecordingCommit held = commit("a", 6);
        RecordingCommit behind = commit("c", 1);
        leadership.follow(OTHER, 3);
        batcher.resume();

        ProposedBatch one = next(forwarded);
        ProposedBatch two = next(forwarded);
        ProposedBatch three = next(forwarded);
        assertThat(List.of(one, two, three))
                .allSatisfy(batch -> assertThat(batch.writes()).hasSize(1));
        one.applied(2, 1);
        two.applied(3, 1);
        three.applied(4, 1);
        assertThat(List.of(before.result(), held.result(), behind.result()))
                .containsExactly("committed@2", "committed@3", "committed@4");
    }

    /** The operator has given up, but the reset may still come, and what is behind it must see it. */
    @Test
    void nothingIsProposedBehindAnOverdueChangeUntilTheLogHasDecidedIt() throws InterruptedException {
        leadership.lead(1);
        RecordingChange reset = change(reset("a", 5));
        ProposedBatch one = next(ownLog);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
        batcher.resume(); // wakes it, so that it looks at the clock
        await().until(() -> reset.result().equals("OUTCOME_UNKNOWN"));

        RecordingCommit late = commit("a", 9);
        assertThat(ownLog.poll(50, TimeUnit.MILLISECONDS)).isNull();
        apply(one);
        await().until(() -> late.result().equals("HELD"));
        assertThat(reset.result()).isEqualTo("OUTCOME_UNKNOWN");
    }

    @Test
    void anOverdueChangeThatWasNeverProposedIsNotProposedAgain() throws InterruptedException {
        leadership.lead(1);
        RecordingChange reset = change(reset("a", 5));
        ProposedBatch one = next(ownLog);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
        batcher.resume();
        await().until(() -> reset.result().equals("OUTCOME_UNKNOWN"));

        one.returned();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1)); // a route that returned something is left alone for a moment
        RecordingCommit late = commit("a", 9);
        ProposedBatch two = next(ownLog);
        assertThat(two.command()).isInstanceOf(CommitOffsets.class);
        apply(two);
        assertThat(late.result()).isEqualTo("committed@1");
    }

    @Test
    void releaseIsInFlightTogetherWithOtherEntries() throws InterruptedException {
        leadership.lead(1);
        RecordingCommit commit = commit("a", 1);
        ProposedBatch one = next(ownLog);
        RecordingChange release =
                change(TableChange.release(List.of(position("b", 0, 0).key())));
        ProposedBatch two = next(ownLog);
        RecordingCommit behind = commit("c", 1);
        ProposedBatch three = next(ownLog);
        apply(one);
        apply(two);
        apply(three);
        assertThat(List.of(commit.result(), release.result(), behind.result()))
                .containsExactly("committed@1", "changed@2:0", "committed@3");
    }

    @Test
    void queuedFullScanChangesAreLimited() {
        List<RecordingChange> deletes = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            deletes.add(change(TableChange.delete(new RowSelection("", "group", ""))));
        }
        assertThat(deletes.stream().map(RecordingChange::result)).containsExactly("", "", "", "BUSY", "BUSY");
    }

    /** Or the follower would propose the first one again behind a later commit to the same position, which it may not. */
    @Test
    void forwardedBatchesAfterARejectedOneAreReturned() throws InterruptedException {
        leadership.lead(1);
        change(reset("a", 5));
        apply(next(ownLog));
        assertThat(batcher.pause(Duration.ofSeconds(10))).isTrue();
        ForwardedCommitReceiver receiver = new ForwardedCommitReceiver("group", leadership::view, batcher);
        List<String> replies = new CopyOnWriteArrayList<>();
        for (int sequence = 0; sequence < 2; sequence++) {
            CommitOffsets.Builder commits =
                    new CommitOffsets.Builder().put(position("b", 0, 0).key(), sequence);
            if (sequence == 0) {
                commits.put(position("a", 0, 0).key(), 9);
            }
            String name = "batch " + sequence;
            receiver.receive(
                    new ForwardRequest("group", "n2", 1, sequence, 1, CommandCodec.encode(commits.build(0))),
                    reply ->
                            replies.add(name + " in part=" + reply.isRejectedInPart() + " back=" + reply.isReturned()));
        }
        batcher.resume();

        await().until(() -> replies.size() == 2);
        assertThat(replies).containsExactly("batch 0 in part=true back=false", "batch 1 in part=false back=true");
        assertThat(ownLog).isEmpty();
    }

    @Test
    void partialRejectionFailsASingleCommitButRequeuesSeveral() {
        List<ProposedBatch.Outcome> outcomes = new ArrayList<>();
        CommitForwarder forwarder = new CommitForwarder(
                "group",
                "n2",
                (leader, request) -> CompletableFuture.completedFuture(ForwardReply.rejectedInPart("HELD", "held")),
                () -> leadership.view(),
                leader -> "n1",
                1);
        leadership.follow(OTHER, 3);
        RecordingCommit alone = new RecordingCommit("alone", position("a", 0, 1));
        forwarder.propose(batch(outcomes, alone));
        RecordingCommit first = new RecordingCommit("first", position("a", 0, 1));
        RecordingCommit second = new RecordingCommit("second", position("b", 0, 1));
        forwarder.propose(batch(outcomes, first, second));

        assertThat(outcomes).containsExactly(ProposedBatch.Outcome.FAILED, ProposedBatch.Outcome.REJECTED_IN_PART);
        assertThat(List.of(alone.result(), first.result(), second.result())).containsExactly("HELD", "", "");
    }

    private static ProposedBatch batch(List<ProposedBatch.Outcome> outcomes, RecordingCommit... commits) {
        CommitOffsets command =
                new CommitOffsets.Builder().put(position("a", 0, 0).key(), 9).build(0);
        List<PendingWrite> writes = new ArrayList<>();
        for (RecordingCommit commit : commits) {
            writes.add(commit.pending(0));
        }
        return new ProposedBatch(
                0,
                3,
                command,
                CommandCodec.encode(command),
                writes,
                0,
                0,
                false,
                (settled, outcome) -> outcomes.add(outcome));
    }

    @Test
    void changeIsForwardedAndAcceptedOnlyInTheLeadersTerm() throws InterruptedException {
        leadership.follow(OTHER, 3);
        RecordingChange change = change(TableChange.delete(new RowSelection("a", "", "")));
        ProposedBatch sent = next(forwarded);
        assertThat(sent.command()).isInstanceOf(DeleteOffsets.class);
        sent.applied(9, 4);
        assertThat(change.result()).isEqualTo("changed@9:4");

        leadership.lead(4);
        List<ForwardReply> replies = new ArrayList<>();
        for (long term = 3; term <= 4; term++) {
            ForwardedOrigin origin = new ForwardedOrigin(new ForwardedStream(0), term, replies::add);
            batcher.submit(new PendingChange(sent.command(), 1, origin, batcher.deadlineFromNow()));
        }
        next(ownLog).applied(10, 2);
        assertThat(replies).hasSize(2);
        assertThat(replies.get(0).isReturned()).isTrue();
        assertThat(replies.get(1).isApplied()).isTrue();
        assertThat(replies.get(1).number()).isEqualTo(10);
        assertThat(replies.get(1).changed()).isEqualTo(2);
    }

    @Test
    void returnedChangeIsReproposedInOrder() throws InterruptedException {
        leadership.lead(1);
        RecordingChange change = change(reset("a", 5));
        RecordingCommit behind = commit("b", 1);
        next(ownLog).returned();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
        batcher.resume(); // wakes it, so that it looks at the clock

        ProposedBatch again = next(ownLog);
        assertThat(again.command()).isInstanceOf(ResetOffsets.class);
        apply(again);
        apply(next(ownLog));
        assertThat(List.of(change.result(), behind.result())).containsExactly("changed@1:1", "committed@2");
    }

    @Test
    void cloneOrResetBeyondTheTablesCapacityIsRejected() throws InterruptedException {
        restart(8, 10_000, 3);
        leadership.lead(1);
        commit("a", 1);
        apply(next(ownLog));
        commit("b", 1);
        apply(next(ownLog));

        RecordingChange clone = change(TableChange.clone(new RowSelection("", "group", ""), "other"));
        await().until(() -> clone.result().equals("NO_SPACE"));
        RecordingChange known = change(TableChange.reset(List.of(position("a", 0, 1), position("b", 0, 1))));
        apply(next(ownLog));
        assertThat(known.result()).isEqualTo("changed@3:2");
        RecordingChange beyond = change(TableChange.reset(List.of(position("c", 0, 1), position("d", 0, 1))));
        await().until(() -> beyond.result().equals("NO_SPACE"));
        RecordingChange ofOneTopic = change(TableChange.clone(new RowSelection("a", "group", ""), "other"));
        apply(next(ownLog));
        assertThat(ofOneTopic.result()).isEqualTo("changed@4:1");
    }

    @Test
    void cloneLargerThanTheRemainingHeapIsRejected() throws InterruptedException {
        leadership.lead(1);
        commit("a", 1);
        apply(next(ownLog));
        commit("b", 1);
        apply(next(ownLog));
        heapBytesMax = table.heapBytes() * 7 / 4;
        restart(8, 10_000, 1_000);

        RecordingChange clone = change(TableChange.clone(new RowSelection("", "group", ""), "other"));
        await().until(() -> clone.result().equals("NO_SPACE"));
        RecordingChange ofOneTopic = change(TableChange.clone(new RowSelection("a", "group", ""), "other"));
        apply(next(ownLog));
        assertThat(ofOneTopic.result()).isEqualTo("changed@3:1");
    }
}
