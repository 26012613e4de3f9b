package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import org.junit.jupiter.api.Test;

/** A broker becomes master again with its old table, as it does before its first copy, and always in RocketMQ 5.5.0. */
class FailBackTest extends TermFixture {
    private final Running first = attachedMaster();
    private final FakeBroker second = first.broker.replica();

    private Running promote(FakeBroker broker, long epoch) {
        broker.role = Role.master(epoch);
        return start(broker).run(2);
    }

    @Test
    void anObserverWithAnOldTableNeitherRewindsNorDeletesIdleGroups() {
        first.broker.commit(ROW, 0, 320);
        first.broker.commit(OTHER, 0, 300);
        first.run(2);
        second.mode = Mode.OBSERVE;
        Running observer = promote(second, 2);
        first.broker.role = Role.SLAVE;
        Running slave = start(first.broker);
        for (int round = 0; round < 45; round++) {
            observer.run(1);
            slave.run(1);
        }

        assertThat(promote(first.broker, 3).query()).isEqualTo(320);
        assertThat(first.broker.offset(OTHER, 0)).isEqualTo(300);
        assertThat(tidemark.notices).isEmpty();
    }

    @Test
    void anObserverSupersedesOnlyWhatMovesUnderIt() {
        first.broker.commit(ROW, 0, 320);
        first.broker.commit(OTHER, 0, 300);
        first.run(2);
        second.mode = Mode.OBSERVE;
        Running observer = promote(second, 2);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(320);

        second.commit(ROW, 0, 110);
        observer.run(1);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(110);
        assertThat(tidemark.offset(OTHER, 0)).isEqualTo(300);
        assertThat(promote(first.broker, 3).query()).isEqualTo(320);
    }

    @Test
    void aMasterThatRanOnAloneTakesItsSuccessorsProgress() {
        Running successor = promote(second, 2);
        first.broker.commit(OTHER, 0, 7);
        first.run(5);
        second.commit(ROW, 0, 500);
        successor.run(1);

        assertThat(promote(first.broker.saved(), 3).query()).isEqualTo(500);
        assertThat(tidemark.offset(OTHER, 0)).isEqualTo(7);
        assertThat(tidemark.notices).isEmpty();
    }

    @Test
    void anUnsentResetPutsOnlyItsOwnRowInDoubt() {
        first.broker.commit(OTHER, 0, 100);
        first.run(1);
        tidemark.down = true;
        first.broker.commit(OTHER, 0, 10);
        first.run(3);
        tidemark.down = false;
        Running successor = promote(second, 2);
        second.commit(ROW, 0, 500);
        successor.run(1);

        assertThat(promote(first.broker.saved(), 3).query()).isEqualTo(500);
        assertThat(tidemark.offset(OTHER, 0)).isEqualTo(10);
        assertThat(tidemark.notices).containsExactly("diverged");
    }

    @Test
    void aMasterThatWasCutOffTakesTheCommitsOfItsSlave() {
        tidemark.down = true;
        first.run(10);
        tidemark.down = false;
        tidemark.set(ROW, 0, 500);

        assertThat(start(first.broker.saved()).query()).isEqualTo(500);
    }

    @Test
    void aPromotedSlaveDoesNotRepeatAResetThatItsConsumerHasFollowed() {
        tidemark.reset(ROW, 0, 10);
        first.receiveChanges();
        FakeBroker copy = first.broker.saved();
        tidemark.reset(OTHER, 0, 20);
        first.receiveChanges();
        copy.role = Role.SLAVE;
        start(copy).commitAndWait(ROW, 50);

        assertThat(promote(copy, 2).query()).isEqualTo(50);
        assertThat(copy.isResetPending(OTHER, 0)).isTrue();
    }

    @Test
    void aResetThatTheTableHasIsNotReportedAsDroppedAfterTheConsumerMovedOn() {
        first.broker.safe = first.broker.end;
        first.broker.append();
        tidemark.reset(ROW, 0, 10);
        await().pollInSameThread().until(() -> first.run(1).broker.isResetPending(ROW, 0));
        first.broker.commit(ROW, 0, 50);

        assertThat(promote(first.broker.replica(), 2).query()).isEqualTo(50);
        assertThat(tidemark.notices).isEmpty();
    }
}
