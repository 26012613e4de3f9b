package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Status.State;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.table.Claimant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tidemark has the claim of a master with the epoch 57, and RocketMQ's epochs start again. */
class RestartedEpochsTest extends TermFixture {
    private final Running old = oldMaster();

    private Running oldMaster() {
        FakeBroker broker = new FakeBroker();
        broker.role = Role.master(57);
        broker.commit(ROW, 0, 100);
        broker.commit(OTHER, 0, 100);
        return start(broker).run(1);
    }

    private FakeBroker master(String address, long epoch) {
        FakeBroker broker = old.broker.saved();
        broker.address = address;
        broker.role = Role.master(epoch);
        return broker;
    }

    private Running attachedElsewhere(long epoch) {
        tidemark.idleMillis = 60_000;
        Running master = start(master("second:10911", epoch)).run(16);
        assertThat(master.state()).isEqualTo(State.ATTACHED);
        return master;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aMasterAtTheSameAddressAttachesAtOnceAndFollowsWaitingChanges(long epoch) {
        FakeBroker broker = master(old.broker.address, epoch);
        tidemark.reset(ROW, 0, 40);
        tidemark.replace(OTHER, Map.of());

        Running master = start(broker);

        assertThat(master.state()).isEqualTo(State.ATTACHED);
        assertThat(master.query()).isEqualTo(40);
        assertThat(broker.offset(OTHER, 0)).isEqualTo(-1);
    }

    @Test
    void aMasterAtAnotherAddressLoadsAtOnceAndAttachesAfterFifteenSeconds() {
        FakeBroker broker = master("second:10911", 1);
        old.broker.commit(ROW, 0, 500);
        old.run(2);
        tidemark.reset(OTHER, 0, 40);
        tidemark.idleMillis = 60_000;

        Running master = start(broker);
        assertThat(master.query()).isEqualTo(500);
        assertThat(master.run(13).state()).isEqualTo(State.FENCED);
        assertThat(master.term.status.cause).contains("has stopped writing").doesNotContain("brokers forget");

        assertThat(master.run(3).state()).isEqualTo(State.ATTACHED);
        assertThat(broker.offset(OTHER, 0)).isEqualTo(40);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 57})
    void aMasterWaitsWhileTheOldOneWritesAndAttachesOnceThatHasStopped(long epoch) {
        Running master = start(master("second:10911", epoch));
        for (int round = 0; round < 30; round++) {
            old.run(1);
            master.run(1);
        }
        assertThat(tidemark.owner()).isEqualTo(old.broker.address);

        tidemark.idleMillis = 60_000;
        assertThat(master.run(16).state()).isEqualTo(State.ATTACHED);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 56})
    void theNodesReadTheEpochThatASessionCarries(long epoch) {
        for (long random : new long[] {0, -1}) {
            Claimant claimant = new Claimant(57, "second:10911", MasterClaim.sessionWithEpoch(epoch, random), false);
            assertThat(claimant.masterEpoch()).isEqualTo(epoch);
        }
        assertThat(new Claimant(57, "second:10911", 1L << 62, false).masterEpoch())
                .isEqualTo(57);
    }

    @Test
    void theNextElectionFencesALivingMasterAtOnce() {
        Running deposed = attachedElsewhere(1);
        tidemark.idleMillis = 0;

        Running elected = start(master("third:10911", 2));
        assertThat(elected.state()).isEqualTo(State.ATTACHED);

        deposed.broker.commit(ROW, 0, 700);
        tidemark.idleMillis = 60_000;
        assertThat(deposed.run(30).state()).isEqualTo(State.FENCED);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100);
    }

    @Test
    void aMasterGetsItsClaimBackFromAnOldOneThatWokeAndEnded() {
        Running master = attachedElsewhere(1);
        old.run(3);
        assertThat(tidemark.owner()).isEqualTo(old.broker.address);

        assertThat(master.run(58).state()).isEqualTo(State.FENCED);
        assertThat(master.run(5).state()).isEqualTo(State.ATTACHED);
    }
}
