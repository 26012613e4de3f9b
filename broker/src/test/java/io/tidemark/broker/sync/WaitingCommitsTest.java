package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.table.WaitingCommit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master's responses to synchronous commits. Nodes of 0.8.0 confirm no write. */
class WaitingCommitsTest extends TermFixture {
    private static final String REPLACED = "Tidemark does not have the offset";

    private final Running master = attachedMaster();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitSucceedsIfALaterOneHasOvertakenIt(boolean confirms) {
        tidemark.confirms = confirms;
        CommitResult first = master.commitAndWait(ROW, 300);
        CommitResult second = master.commitAndWait(ROW, 400);
        master.broker.commit(ROW, 0, 200);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(200);
        assertThat(first.text).isEqualTo("durable");
        assertThat(second.text).isEqualTo("durable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitFailsIfItsWriteCrossesAResetButOthersOfThatWriteSucceed(boolean confirms) {
        tidemark.confirms = confirms;
        tidemark.watchDelayed = true;
        tidemark.reset(ROW, 0, 50);
        CommitResult crossed = master.commitAndWait(ROW, 200);
        CommitResult other = master.commitAndWait(OTHER, 7);
        master.run(1);
        // The broker has already sent this offset, so the next write lacks it.
        CommitResult repeated = master.commitAndWait(ROW, 200);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(50);
        assertThat(crossed.text).startsWith(REPLACED);
        assertThat(repeated.text).startsWith(REPLACED);
        assertThat(other.text).isEqualTo("durable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitFailsIfItsWriteCrossesADelete(boolean confirms) {
        tidemark.confirms = confirms;
        tidemark.watchDelayed = true;
        tidemark.replace(ROW, Map.of());
        CommitResult result = master.commitAndWait(ROW, 200);
        master.run(1);

        assertThat(result.text).startsWith(REPLACED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitSucceedsIfOnlyAnotherQueueWasReset(boolean confirms) {
        tidemark.confirms = confirms;
        tidemark.watchDelayed = true;
        tidemark.reset(ROW, 1, 50);
        CommitResult result = master.commitAndWait(ROW, 200);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(200);
        assertThat(result.text).isEqualTo("durable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitFailsAfterAnOverflowUntilTheBrokerHasReloaded(boolean confirms) {
        tidemark.confirms = confirms;
        tidemark.watchDelayed = true;
        tidemark.overflow();
        CommitResult dropped = master.commitAndWait(ROW, 200);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100);
        assertThat(dropped.text).contains("not durable", "commit again");

        master.receiveChanges();
        CommitResult again = master.commitAndWait(ROW, 200);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(200);
        assertThat(again.text).isEqualTo("durable");
    }

    @ParameterizedTest
    @ValueSource(longs = {50, 900})
    void aCommitFailsIfAResetReplacesItBeforeItIsSent(long target) {
        master.broker.safe = master.broker.end;
        master.broker.end = master.broker.safe + 10;
        CommitResult result = master.commitAndWait(ROW, 200);
        master.run(1);
        tidemark.reset(ROW, 0, target);
        master.runUntil(() -> master.broker.offset(ROW, 0) == target);
        master.broker.safe = master.broker.end;
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(target);
        assertThat(result.text).startsWith(REPLACED);
    }

    @Test
    void aCommitToAStaticTopicWaitsForItsWholeRow() {
        CommitResult stored = master.commitAndWait(ROW, WaitingCommit.ANY_QUEUE, 200);
        tidemark.rejectedRow = OTHER;
        CommitResult rejected = master.commitAndWait(OTHER, WaitingCommit.ANY_QUEUE, 7);
        master.run(1);

        assertThat(stored.text).isEqualTo("durable");
        assertThat(rejected.text).contains("the table is full");
    }

    @ParameterizedTest
    @ValueSource(longs = {50, 200})
    void whileTidemarkHoldsAResetOnlyACommitOfItsTargetSucceeds(long offset) {
        tidemark.reset(ROW, 0, 50);
        master.receiveChanges();
        // One consumer has followed the reset, and has not committed yet. Another one still has its old offset.
        Sender follower = Sender.ofPull(FakeConsumers.pushConsumer("follower"), Sender.Pull.PLAIN, false);
        master.context.inbox.resets.pull(follower, ROW, 0, 100, 32);
        master.context.inbox.resets.pull(follower, ROW, 0, 50, 32);
        Sender late = Sender.ofCommit(FakeConsumers.pushConsumer("late"), false, false);
        assertThat(master.context.inbox.resets.commit(late, ROW, 0, offset)).isTrue();
        CommitResult result = master.commitAndWait(ROW, offset);
        master.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(50);
        assertThat(result.text).matches(offset == 50 ? "durable" : ".*not durable.*the queue was reset.*");
    }
}
