package io.tidemark.broker.survivor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The consumers that a new master sends back. */
class SendingBackTest extends SurvivorsFixture {
    private final Client survivor = new Client("a", null);

    SendingBackTest() {
        super(false);
    }

    /** A client of 4.9 that drops its queue takes it again only after 10 to 30 s, and ignores a reset meanwhile. */
    @Test
    void aPushConsumerThatPostsItsSubscriptionBeforeItsHeartbeat() {
        promoteAndGrowTo(600);

        assertThat(new Client("consumer", null).pullWithSubscription(500, 500)).startsWith("continue at 400");
    }

    @Test
    void pushConsumerWithinTheQueueKeepsItsQueue() {
        promoteAndGrowTo(600);
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
        assertThat(survivor.push(400, 500)).isEqualTo("served, commit 400");
        assertThat(survivor.commit(500)).isEqualTo(400);
        assertThat(survivor.push(600, 532)).isEqualTo(SERVED);
        assertThat(saved.total()).isEqualTo(100);
    }

    @Test
    void pushConsumerBeyondTheQueueRestartsWhereTheQueueEnded() {
        promoteAndGrowTo(430);
        assertThat(survivor.push(500, 500)).isEqualTo("restart at 400, commit 400");
        assertThat(survivor.commit(500)).isEqualTo(400);
        survivor.query();
        assertThat(survivor.push(400, 400)).isEqualTo(SERVED);
        host.end = 600;
        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
        assertThat(saved.total()).isEqualTo(30);
    }

    @Test
    void consumerFirstFinishesItsCachedMessages() {
        promoteAndGrowTo(600);
        assertThat(survivor.push(500, 350)).isEqualTo("wait at 500");
        pass(SECONDS.toNanos(29));
        assertThat(survivor.push(500, 450)).isEqualTo("wait at 500, commit 400");
        pass(SECONDS.toNanos(29));
        assertThat(survivor.push(500, 450)).isEqualTo("wait at 500, commit 400");
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
        assertThat(saved.total()).isEqualTo(100);
    }

    @Test
    void stuckConsumerKeepsItsCacheAndCommitsNoLostMessage() {
        promoteAndGrowTo(600);
        survivor.push(500, 450);
        pass(WatchedPosition.STALL_NANOS_MAX);
        assertThat(survivor.push(500, 450)).isEqualTo("continue at 400, commit 400");
        assertThat(survivor.push(400, 450)).isEqualTo("served, commit 400");
        assertThat(survivor.push(600, 500)).isEqualTo("served, commit 400");
        assertThat(survivor.push(600, 501)).isEqualTo(SERVED);
    }

    @Test
    void stuckOrderlyConsumerWaitsLonger() {
        promoteAndGrowTo(600);
        host.locked = true;
        survivor.push(500, 350);
        pass(WatchedPosition.STALL_NANOS_MAX);
        assertThat(survivor.push(500, 350)).isEqualTo("wait at 500");
        pass(SurvivorSearch.OPEN_NANOS);
        assertThat(survivor.push(500, 350)).isEqualTo("continue at 400");
    }

    @Test
    void litePullConsumersOldOffsetStaysOutOfTheTableUntilItCommitsAnother() {
        promoteAndGrowTo(600);
        assertThat(survivor.litePull(500)).isEqualTo("wait at 500");
        assertThat(survivor.commit(500)).isEqualTo(400);
        assertThat(survivor.litePull(500)).isEqualTo("continue at 400");
        assertThat(survivor.litePull(400)).isEqualTo(SERVED);
        assertThat(survivor.litePull(600)).isEqualTo(SERVED);
        assertThat(survivor.commit(500)).isEqualTo(400);
        assertThat(survivor.commit(450)).isEqualTo(450);
        assertThat(survivor.commit(500)).isEqualTo(500);
    }

    @Test
    void successorOfASuspendedSurvivorStartsWhereTheQueueEnded() {
        promoteAndGrowTo(600);
        assertThat(survivor.commit(500)).isEqualTo(400);
        survivor.open = false;
        Client successor = new Client("a", "a@2");
        successor.query();
        assertThat(successor.push(400, 400)).isEqualTo(SERVED);
        assertThat(successor.commit(500)).isEqualTo(500);
        assertThat(saved.total()).isEqualTo(100);
    }

    @Test
    void suspendedSurvivorIsRememberedBeyondTheWatch() {
        promoteAndGrowTo(600);
        survivor.commit(500);
        host.slaves.add(new FakeHost.Slave(400, 600));
        pass(SurvivorSearch.OPEN_NANOS);
        assertThat(survivors.isIdle()).isFalse();
        assertThat(survivor.commit(500)).isEqualTo(400);
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
        survivor.push(400, 500);
        survivor.push(600, 600);
        survivors.tick();
        assertThat(survivors.isIdle()).isTrue();
    }

    @Test
    void survivorContinuesWhereATemporaryOwnerOfItsQueueStopped() {
        promoteAndGrowTo(600);
        Client owner = new Client("b", "b@1");
        owner.query();
        owner.push(400, 400);
        owner.push(600, 420);
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 420, commit 420");
        // The owner has pulled these messages, and may have consumed them.
        assertThat(saved.total()).isZero();
    }

    @Test
    void eachBroadcastingConsumerIsSentBackAtOnce() {
        promoteAndGrowTo(600);
        host.broadcasting = true;
        for (Client each : new Client[] {new Client("a", "a@1"), new Client("a", "a@2")}) {
            assertThat(each.litePull(500)).isEqualTo("continue at 400");
            assertThat(each.litePull(400)).isEqualTo(SERVED);
        }
        assertThat(saved.total()).isEqualTo(100);
    }

    @Test
    void commitsOnTheSecondPortBelongToTheConnectionThatPulls() {
        promoteAndGrowTo(600);
        Client second = new Client("a", null, true);
        assertThat(second.commit(500)).isEqualTo(400);
        assertThat(survivor.litePull(500)).isEqualTo("continue at 400");
        assertThat(survivor.litePull(400)).isEqualTo(SERVED);
        assertThat(second.commit(600)).isEqualTo(600);
    }

    @Test
    void consumerThatASlaveHasSentBackCommitsNoLostMessage() {
        promoteAndGrowTo(600);
        assertThat(survivor.push(400, 500)).isEqualTo("served, commit 400");
        assertThat(survivor.push(464, 500)).isEqualTo("served, commit 400");
        assertThat(survivor.push(600, 532)).isEqualTo(SERVED);
    }

    @Test
    void commitBeyondTheQueueIsLoweredAfterRightPulls() {
        promoteAndGrowTo(430);
        assertThat(survivor.litePull(400)).isEqualTo(SERVED);
        assertThat(survivor.commit(500)).isEqualTo(400);
        assertThat(survivor.commit(430)).isEqualTo(430);
    }

    @Test
    void slaveThatHasTheLostMessagesExplainsNoOffset() {
        promoteAndGrowTo(600);
        host.slaves.add(new FakeHost.Slave(500, 600));
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
    }

    @Test
    void slaveThatLacksTheOffsetDoesNotExplainIt() {
        promoteAndGrowTo(600);
        host.slaves.add(new FakeHost.Slave(400, 499));
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
    }

    @Test
    void earlierPullsFromThisBrokerAsASlaveDoNotExplainAnOffset() {
        survivor.push(380, 380);
        promoteAndGrowTo(600);
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
    }

    @Test
    void lookUpsOfOtherClientsAndOfOtherOffsetsExplainNothing() {
        promoteAndGrowTo(600);
        Client tool = new Client("a", null);
        tool.prepareSeek();
        tool.query();
        survivor.askForEnd();
        assertThat(survivor.push(500, 500)).isEqualTo("continue at 400, commit 400");
    }

    @Test
    void manualPullBeyondTheQueueIsMovedToTheSaferOffset() {
        promoteAndGrowTo(430);
        assertThat(survivor.manualPull(500)).isEqualTo("restart at 400");
    }

    @Test
    void savedMessagesAreRecordedOnceTheBrokerIsAttached() {
        promoteAndGrowTo(600);
        survivor.push(500, 500);
        saved.record(false, SECONDS.toNanos(60));
        saved.record(true, SECONDS.toNanos(64));
        assertThat(history).isEmpty();
        saved.record(true, SECONDS.toNanos(65));
        saved.record(true, SECONDS.toNanos(90));
        assertThat(history)
                .singleElement()
                .asString()
                .startsWith("survivors: saved 100 messages")
                .endsWith("(master=b:1 skips=100 mode=full)");
    }
}
