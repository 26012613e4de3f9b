package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FencingTest extends TermFixture {
    private final Running first = attachedMaster();

    private FakeBroker rival(Role role) {
        FakeBroker rival = first.broker.saved();
        rival.address = "rival:10911";
        rival.role = role;
        return rival;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void aPausedMasterThatWasReplacedChangesNothing(long epochOfSuccessor) {
        tidemark.idleMillis = 60_000;
        Running second = start(rival(Role.master(epochOfSuccessor))).run(1);
        second.broker.commit(ROW, 0, 500);
        second.run(1);

        first.broker.commit(ROW, 0, 101);
        first.run(30);
        assertThat(first.state()).isEqualTo(Status.State.FENCED);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(500);
        assertThat(tidemark.owner()).isEqualTo("rival:10911");
    }

    @Test
    void aSecondMasterDoesNotTakeTheClaimOfALiveOne() {
        Running second = start(rival(Role.master(0)));
        for (int round = 0; round < 10; round++) {
            first.run(1);
            second.run(1);
        }
        tidemark.idleMillis = 60_000;
        assertThat(second.run(1).state()).isEqualTo(Status.State.FENCED);
        assertThat(tidemark.owner()).isEqualTo(first.broker.address);
    }

    @Test
    void anOutageOfTidemarkDoesNotMakeALiveMasterCountAsDead() {
        tidemark.idleMillis = 60_000;
        Running second = start(rival(Role.master(0)));
        first.run(1);
        second.run(1);
        assertThat(tidemark.owner()).isEqualTo(first.broker.address);
    }

    @Test
    void aMasterWithANewAddressTakesTheClaimOnceTheOldOneIsSilent() {
        Running second = start(rival(Role.master(0)));
        tidemark.idleMillis = 5_000;
        assertThat(second.run(1).state()).isEqualTo(Status.State.ATTACHED);
    }

    @Test
    void masterWithANewAddressTakesTheClaimDespiteATidemarkOutage() {
        Running second = start(rival(Role.master(0)));
        tidemark.down = true;
        second.run(30);
        tidemark.down = false;
        tidemark.idleMillis = 30_000;
        assertThat(second.run(2).state()).isEqualTo(Status.State.ATTACHED);
    }

    @Test
    void aBrokerOfAnotherClusterNeitherClaimsNorReads() {
        FakeBroker other = new FakeBroker();
        other.cluster = "west";
        other.divergesAfter = 0;
        tidemark.idleMillis = 60_000;
        Running second = start(other).run(5);

        assertThat(second.state()).isEqualTo(Status.State.FENCED);
        assertThat(second.query()).isEqualTo(-1);
        assertThat(tidemark.notices).containsExactly("name-clash");
        assertThat(log.lines).anyMatch(line -> line.contains("cluster=west") && line.contains("otherCluster=east"));

        tidemark.forget();
        assertThat(second.run(2).query()).isEqualTo(-1);
    }

    @Test
    void aBrokerWhoseClusterWasRenamedAttaches() {
        FakeBroker renamed = first.broker.saved();
        renamed.cluster = "west";
        assertThat(start(renamed).state()).isEqualTo(Status.State.ATTACHED);
    }

    @Test
    void aPausedMasterTakesTheClaimBackFromAnActingSlaveAndKeepsItsProgress() {
        tidemark.idleMillis = 2_500;
        Running slave = start(rival(Role.ACTING_MASTER));
        slave.broker.commit(ROW, 0, 500);
        slave.run(1);
        first.broker.commit(ROW, 1, 101);
        first.run(2);
        assertThat(tidemark.offset(ROW, 1)).isEqualTo(101);
        assertThat(tidemark.owner()).isEqualTo(first.broker.address);
        assertThat(first.broker.offset(ROW, 0)).isEqualTo(500);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(500);
    }

    @Test
    void aMasterWhoseClaimWasForgottenClaimsAgainAndSendsItsOffsets() {
        tidemark.forget();
        first.broker.commit(ROW, 0, 101);
        first.run(2);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(101);
    }

    @ParameterizedTest
    @CsvSource({"5000, 3500", "0, 2000"})
    void onlyTheWatchOfASilentHolderIsLeftOutOfTheTimeout(long idleMillis, long timeoutMillis) {
        tidemark.idleMillis = idleMillis;
        Running second = new Running(rival(Role.master(0)));
        AttachWait wait = new AttachWait(second.context, false);
        wait.restart(second.broker.role);
        second.stepAfter(0);

        long waitedMillis = 0;
        for (; !wait.isOver() && waitedMillis < 10_000; waitedMillis += 100) {
            pass(100);
            wait.check(second.term, false, second.context.environment.nanos());
        }

        assertThat(waitedMillis).isEqualTo(timeoutMillis);
    }

    @Test
    void aMasterWithANewAddressLoadsWhileItWatchesTheOldOne() {
        FakeBroker moved = rival(Role.master(0));
        first.broker.commit(ROW, 0, 500);
        first.run(2);
        tidemark.idleMillis = 5_000;

        Running second = start(moved);

        assertThat(second.state()).isEqualTo(Status.State.LOADING);
        assertThat(second.query()).isEqualTo(500);
        assertThat(second.term.status.cause).contains("has stopped writing").doesNotContain("brokers forget");
    }
}
