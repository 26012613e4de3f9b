package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.slave.SlaveTerm;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A master and a slave at a node that slows them down or fails. */
class PacingTest extends TermFixture {
    private final Running master = attachedMaster();

    private long storedAfter(int millis) {
        master.stepAfter(millis);
        return tidemark.offset(ROW, 0);
    }

    @Test
    void changesWaitForTheNodesPause() {
        tidemark.pauseMillis = 300;
        master.broker.commit(ROW, 0, 200);

        assertThat(storedAfter(299)).isEqualTo(100);
        assertThat(storedAfter(1)).isEqualTo(200);
    }

    @Test
    void aPostponedWriteIsSentAgainAndIsNoFailure() {
        tidemark.postponedMillis = 400;
        master.broker.commit(ROW, 0, 200);
        master.stepAfter(100);
        tidemark.postponedMillis = 0;

        assertThat(storedAfter(399)).isEqualTo(100);
        assertThat(master.term.status.cause).isEmpty();
        assertThat(storedAfter(1)).isEqualTo(200);
    }

    @Test
    void aSynchronousCommitWaitsForNeither() {
        tidemark.pauseMillis = 1_000;
        tidemark.postponedMillis = 1_000;
        master.broker.commit(ROW, 0, 200);
        assertThat(storedAfter(1_000)).isEqualTo(100);

        master.commitAndWait(ROW, 300);
        master.stepAfter(1);

        assertThat(storedAfter(1)).isEqualTo(300);
    }

    @Test
    void aSlavePausesToo() {
        FakeBroker broker = master.broker.replica();
        broker.role = Role.SLAVE;
        tidemark.pauseMillis = 300;

        assertThat(((SlaveTerm) start(broker).term).follow()).isEqualTo(300);
    }

    @Test
    void aSlaveTriesTheNextNodeAtOnceAndThenMoreRarely() {
        FakeBroker broker = master.broker.replica();
        broker.role = Role.SLAVE;
        SlaveTerm slave = (SlaveTerm) start(broker).term;

        for (int outage = 0; outage < 2; outage++) {
            tidemark.down = true;
            assertThat(LongStream.generate(slave::follow).limit(6)).containsExactly(20L, 40L, 80L, 160L, 200L, 200L);
            tidemark.down = false;
            slave.follow();
        }
    }
}
