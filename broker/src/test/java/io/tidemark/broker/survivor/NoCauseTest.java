package io.tidemark.broker.survivor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The consumers that a new master leaves alone, because their offsets are right or may be. */
class NoCauseTest extends SurvivorsFixture {
    private final Client consumer = new Client("a", "a@1");

    NoCauseTest() {
        super(false);
    }

    @AfterEach
    void nothingIsCounted() {
        assertThat(saved.total()).isZero();
    }

    @Test
    void aProgramThatStartsANewGroupWithAPullIsServed() {
        host.hasOffset = false;
        promoteAndGrowTo(600);

        assertThat(new Client("program", null).pullWithSubscription(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void survivorOfAWholeLog() {
        promoteAndGrowTo(600);
        assertThat(consumer.commit(400)).isEqualTo(400);
        assertThat(consumer.push(400, 390)).isEqualTo(SERVED);
        assertThat(consumer.commit(432)).isEqualTo(432);
        assertThat(consumer.push(432, 432)).isEqualTo(SERVED);
    }

    @Test
    void newGroupThatStartsAtTheEnd() {
        promoteAndGrowTo(500);
        consumer.query();
        host.end = 600;
        assertThat(consumer.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void seek() {
        promoteAndGrowTo(600);
        consumer.prepareSeek();
        assertThat(consumer.litePull(450)).isEqualTo(SERVED);
        assertThat(consumer.commit(450)).isEqualTo(450);
    }

    @Test
    void seekOfAPausedSurvivor() {
        promoteAndGrowTo(600);
        consumer.commit(500);
        consumer.prepareSeek();
        assertThat(consumer.litePull(550)).isEqualTo(SERVED);
        assertThat(consumer.commit(550)).isEqualTo(550);
    }

    @Test
    void seekThatWasPreparedOnTheSecondPort() {
        promoteAndGrowTo(600);
        new Client("a", null, true).prepareSeek();
        assertThat(consumer.litePull(450)).isEqualTo(SERVED);
    }

    @Test
    void commitOfALookedUpOffset() {
        promoteAndGrowTo(600);
        consumer.askForEnd();
        assertThat(consumer.commit(600)).isEqualTo(600);
    }

    @Test
    void manualPullWithinTheQueue() {
        promoteAndGrowTo(600);
        assertThat(consumer.manualPull(500)).isEqualTo(SERVED);
    }

    @Test
    void manualPullOfAToolBeyondTheQueue() {
        promoteAndGrowTo(600);
        host.hasOffset = false;
        assertThat(consumer.manualPull(9_000)).isEqualTo(SERVED);
    }

    @Test
    void forwardResetOfASurvivor() {
        promoteAndGrowTo(600);
        consumer.commit(500);
        survivors.reset(POSITION);
        assertThat(consumer.push(500, 500)).isEqualTo(SERVED);
        assertThat(consumer.push(550, 550)).isEqualTo(SERVED);
    }

    @Test
    void resetOfAStoppedGroupByATool() {
        promoteAndGrowTo(600);
        assertThat(survivors.commit(new Client("a", null), POSITION, 550, true)).isEqualTo(550);
        assertThat(consumer.push(550, 550)).isEqualTo(SERVED);
    }

    @Test
    void programThatSetsANewGroupsOffsets() {
        promoteAndGrowTo(600);
        host.hasOffset = false;
        assertThat(new Client("a", null).commit(550)).isEqualTo(550);
    }

    @Test
    void consumerThatHasReadFromTheNewSlave() {
        promoteAndGrowTo(450);
        host.slaves.add(new FakeHost.Slave(400, 450));
        survivors.tick();
        host.end = 600;
        // The slave has reconnected, and is then gone.
        host.slaves.set(0, new FakeHost.Slave(460, 500));
        survivors.tick();
        host.slaves.clear();
        assertThat(consumer.commit(500)).isEqualTo(500);
        assertThat(consumer.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void consumerThatGoesOnReadingFromASlave() {
        promoteAndGrowTo(600);
        consumer.commit(500);
        host.slaves.add(new FakeHost.Slave(400, 600));
        assertThat(consumer.commit(560)).isEqualTo(560);
    }

    @Test
    void longPollFromBeforeThePromotion() {
        consumer.push(400, 400);
        pass(SECONDS.toNanos(10));
        promoteAndGrowTo(600);
        assertThat(consumer.push(432, 400)).isEqualTo(SERVED);
    }

    @Test
    void consumerThatReconnects() {
        promoteAndGrowTo(600);
        consumer.query();
        consumer.push(400, 400);
        // The broker has not noticed the end of the old connection.
        assertThat(new Client("a", null).push(432, 400)).isEqualTo(SERVED);
        consumer.open = false;
        assertThat(new Client("b", null).push(464, 400)).isEqualTo(SERVED);
    }

    @Test
    void newOwnerWithAnOffsetFromAnotherStore() {
        promoteAndGrowTo(600);
        consumer.push(400, 400);
        assertThat(new Client("b", "b@1").push(432, 432)).isEqualTo(SERVED);
    }

    @Test
    void consumerThatAppearsAfterTheWatch() {
        promoteAndGrowTo(600);
        pass(SurvivorSearch.OPEN_NANOS);
        assertThat(survivors.isIdle()).isTrue();
        assertThat(consumer.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void consumerOfTheMasterBetweenTwoTerms() {
        promoteAndGrowTo(400);
        host.master = false;
        survivors.tick();
        host.end = 500;
        promoteAndGrowTo(600);
        assertThat(consumer.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void aDeposedMasterEndsItsLongPolls() {
        host.longPolls = 3;
        promoteAndGrowTo(400);
        assertThat(host.longPolls).isEqualTo(3);

        host.master = false;
        pass(1);

        assertThat(host.longPolls).isZero();
    }
}
