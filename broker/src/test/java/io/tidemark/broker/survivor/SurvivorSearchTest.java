package io.tidemark.broker.survivor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a master watches, and what it remembers. */
class SurvivorSearchTest extends SurvivorsFixture {
    private final Client survivor = new Client("a", "a@1");

    SurvivorSearchTest() {
        super(false);
    }

    @Test
    void aPositionIsItsTopicGroupAndQueue() {
        GroupQueue same = new GroupQueue("orders", "billing", 0);

        assertThat(same).isEqualTo(POSITION).hasSameHashCodeAs(POSITION);
        assertThat(List.of(
                        "orders",
                        new GroupQueue("other", "billing", 0),
                        new GroupQueue("orders", "other", 0),
                        new GroupQueue("orders", "billing", 1)))
                .noneMatch(same::equals);
    }

    @Test
    void aSurvivorIsLoggedOnce() {
        promoteAndGrowTo(600);
        survivor.push(500, 450);
        survivor.push(500, 500);

        assertThat(log.lines)
                .singleElement()
                .asString()
                .contains("sending it back: group=billing topic=orders queueId=0 offset=500 resume=400");
    }

    @Test
    void nothingIsCorrectedUntilTheQueuesHaveTheWholeLog() {
        host.dispatched = false;
        promoteAndGrowTo(600);
        assertThat(survivor.commit(500)).isEqualTo(500);

        host.dispatched = true;
        assertThat(survivor.commit(500)).isEqualTo(400);
    }

    @Test
    void aBrokerThatStartsAsMasterWatchesFromBeforeItsFirstMessage() {
        host.master = true;
        Survivors started = new Survivors(host, saved, () -> nanos);
        host.end = 600;

        assertThat(started.commit(survivor, POSITION, 500, false)).isEqualTo(400);
    }

    @Test
    void aReaderThatHasLeftMayReturnWithAnyOffset() {
        promoteAndGrowTo(600);
        Client reader = new Client("b", "b@1");
        reader.query();
        reader.push(0, 0);
        reader.open = false;

        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void aClosedWatchAdmitsNoNewSurvivorAndEndsWhenItsLastOneLeaves() {
        pass(SurvivorSearch.OPEN_NANOS);
        promoteAndGrowTo(600);
        assertThat(survivor.commit(500)).isEqualTo(400);

        pass(SurvivorSearch.OPEN_NANOS);
        assertThat(new Client("b", "b@1").commit(500)).isEqualTo(500);

        survivor.open = false;
        survivors.tick();
        assertThat(survivors.isIdle()).isTrue();
    }

    /** After 5.5.1, RocketMQ keeps the start of an epoch whose master restarts. */
    @Test
    void aMasterThatKeepsItsEpochBeginsItsTermAtItsRestart() {
        host.epochStart = 100L;
        promoteAndGrowTo(600);

        assertThat(new Client("b", "b@1").push(400, 400)).isEqualTo(SERVED);
        assertThat(survivor.push(700, 700)).isEqualTo("restart at 400, commit 400");
    }

    @Test
    void aSlaveThatHasCutItsLogBeginsItsTermAtItsEpoch() {
        host.end = 300;
        survivors.tick();
        host.epochStart = 300L;
        host.end = 350;
        promoteAndGrowTo(600);

        assertThat(survivor.commit(500)).isEqualTo(300);
    }

    @Test
    void aJumpStaysAfterACleanRestart() {
        host.continuesCleanStop = true;
        promoteAndGrowTo(600);

        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
        assertThat(survivors.leavesNone()).isTrue();
    }

    @Test
    void aWatchStaysClosedIfAnotherMasterIsLearnedOfLate() {
        host.continuesCleanStop = true;
        promoteAndGrowTo(600);
        host.continuesCleanStop = false;
        pass(1);

        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
    }

    @Test
    void aSlaveAndAMasterThatStillWatchesMayLeaveSurvivors() {
        assertThat(survivors.leavesNone()).isFalse();
        promoteAndGrowTo(600);
        assertThat(survivors.leavesNone()).isFalse();

        pass(SurvivorSearch.OPEN_NANOS);

        assertThat(survivors.leavesNone()).isTrue();
    }

    @Test
    void aMasterThatBeganWithoutMessagesLeavesSurvivorsOnlyIfItHasSeenOne() {
        host.end = 0;
        promoteAndGrowTo(600);
        assertThat(survivors.leavesNone()).isTrue();

        survivor.commit(500);

        assertThat(survivors.leavesNone()).isFalse();
    }
}
