package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a master forces a flush of its log, which ends at 1,000 and is on disk at first. */
class ForcedFlushTest extends TermFixture {
    private final Running master = attachedMaster();
    private final FakeBroker broker = master.broker;

    private long storedAfter(int millis) {
        master.stepAfter(millis);
        return tidemark.offset(ROW, 0);
    }

    private void consumeNewMessage(long offset) {
        broker.append();
        broker.replicatedEnd = broker.end;
        broker.commit(ROW, 0, offset);
    }

    private void addSuccessor() {
        broker.hasReplica = true;
        broker.hasSuccessor = true;
    }

    @Test
    void offsetsPauseAfterAFlushAndTheNewestAreSent() {
        broker.flushIntervalMillis = 200;
        consumeNewMessage(200);
        assertThat(storedAfter(30)).isEqualTo(200);

        consumeNewMessage(300);
        assertThat(storedAfter(199)).isEqualTo(200);
        assertThat(broker.forcedEnd).isEqualTo(1_001);
        consumeNewMessage(400);
        assertThat(storedAfter(1)).isEqualTo(400);
    }

    @Test
    void offsetsThatNeedNoFlushCauseNoPause() {
        broker.flushIntervalMillis = 200;
        broker.commit(ROW, 0, 200);
        master.stepAfter(30);
        broker.commit(ROW, 0, 300);

        assertThat(storedAfter(30)).isEqualTo(300);
    }

    @Test
    void aSynchronousCommitDoesNotPause() {
        broker.flushIntervalMillis = 200;
        consumeNewMessage(200);
        master.stepAfter(30);
        broker.append();
        master.commitAndWait(ROW, 300);

        assertThat(storedAfter(0)).isEqualTo(300);
        assertThat(broker.forcedEnd).isEqualTo(1_002);
    }

    @Test
    void aSuccessorStandsInForTheDiskWithoutAPause() {
        broker.flushIntervalMillis = 200;
        addSuccessor();
        consumeNewMessage(200);
        master.stepAfter(30);
        consumeNewMessage(300);

        assertThat(storedAfter(30)).isEqualTo(300);
        assertThat(broker.forcedEnd).isEqualTo(1_000);
    }

    @Test
    void aSlaveThatCannotBeElectedDoesNotStandIn() {
        broker.hasReplica = true;
        consumeNewMessage(200);
        master.stepAfter(30);

        assertThat(broker.forcedEnd).isEqualTo(1_001);
    }

    @Test
    void aStalledSuccessorDoesNotStandIn() {
        addSuccessor();
        consumeNewMessage(200);
        broker.append();
        master.run(3);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(200);
        assertThat(broker.forcedEnd).isEqualTo(1_002);
    }

    @Test
    void thePublishedLogIsFlushedWhenTheSuccessorLeaves() {
        addSuccessor();
        consumeNewMessage(200);
        master.run(1);
        broker.hasSuccessor = false;
        master.run(1);

        assertThat(broker.forcedEnd).isEqualTo(1_001);
    }

    @Test
    void aSynchronousCommitOfAPublishedOffsetWaitsForTheDisk() {
        addSuccessor();
        broker.safe = 1_000;
        consumeNewMessage(200);
        master.run(1);
        CommitResult result = master.commitAndWait(ROW, 200);
        master.run(1);
        assertThat(result.text).isEmpty();

        broker.safe = 1_001;
        master.stepAfter(1);
        assertThat(result.text).isEqualTo("durable");
    }

    @Test
    void flushesGoOnUntilASynchronousCommitIsSaved() {
        addSuccessor();
        master.commitAndWait(ROW, 150);
        master.stepAfter(1);
        for (long end : new long[] {1_001, 1_002, 1_002}) {
            consumeNewMessage(broker.end);
            master.stepAfter(30);
            assertThat(broker.forcedEnd).isEqualTo(end);
            master.context.store.record.recordSave(0);
        }
    }
}
