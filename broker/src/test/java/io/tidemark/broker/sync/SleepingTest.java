package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.term.Term;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SleepingTest extends TermFixture {

    @Test
    void aRequestNoticesAPromotionWhileTheTimerSleeps() {
        FakeBroker broker = new FakeBroker();
        broker.role = Role.SLAVE;
        Replicator replicator = new Replicator(broker, tidemark::connect, 2_000, Mode.FULL, environment, log);
        assertThat(replicator.tick()).isLessThan(Term.IDLE_MILLIS);
        pass(10_000);
        assertThat(replicator.tick()).isEqualTo(Term.IDLE_MILLIS);

        broker.role = Role.master(1);
        replicator.checkRole();

        assertThat(replicator.status().fields()).containsEntry("tidemarkState", "LOADING");
        assertThat(replicator.tick()).isLessThan(Term.IDLE_MILLIS);
    }

    @Test
    void aMasterSleepsUntilItsNextScanWhileOffsetsMoveAndLongerOtherwise() {
        Running master = attachedMaster().run(11);
        assertThat(master.term.step()).isEqualTo(Term.IDLE_MILLIS);

        master.broker.commit(ROW, 0, 101);

        assertThat(master.run(1).term.step()).isBetween(20L, 30L);
    }

    @Test
    @Timeout(30)
    void aWakeUpOutlastsAnotherWaitOfTheSameThread() {
        Sleeper sleeper = new Sleeper();
        sleeper.sleep(0);
        sleeper.wake();
        LockSupport.parkNanos(1);

        sleeper.sleep(60_000);

        assertThat(Thread.interrupted()).as("the timeout has ended the sleep").isFalse();
    }
}
