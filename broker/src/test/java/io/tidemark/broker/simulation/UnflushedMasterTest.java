package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME_AND_AWAIT_COMMIT;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.POWER_CUT;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller's master has saved the offset 20, forces no flush, and loses power. */
class UnflushedMasterTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);
    private static final Event SEND = PASS.with(4);

    private final Simulation simulation = new Simulation(Setup.PLAIN.with(Setup.Replication.CONTROLLER), null);

    @BeforeEach
    void saveAndProduce() {
        play(PRODUCE.with(100), CONSUME.with(80), PASS.with(55), PRODUCE.with(10));
    }

    private void play(Event... events) {
        simulation.play(List.of(events));
    }

    private void assertResumesAt(long offset, String notice) {
        play(CONSUME.with(Integer.MAX_VALUE), PASS.with(55));
        assertThat(simulation.world.tidemark.offset(QUEUE)).isEqualTo(offset);
        assertThat(simulation.world.tidemark.notice()).isEqualTo(notice);
    }

    @Test
    void itsSlaveIsProtected() {
        play(CONSUME.with(30), SEND, POWER_CUT.on(MASTER), PROMOTE.with(0));
        assertResumesAt(80, "");
    }

    @Test
    void itReturnsBeforeAnElectionAsAStockBrokerAndReportsThat() {
        play(CONSUME.with(30), SEND, POWER_CUT.on(MASTER), START.on(MASTER));
        assertResumesAt(20, "short-log");
    }

    @Test
    void aSynchronousCommitSurvivesAlthoughLaterOffsetsWerePublished() {
        play(CONSUME_AND_AWAIT_COMMIT.with(30), SEND, PRODUCE.with(10), CONSUME.with(35), SEND);
        play(POWER_CUT.on(MASTER), START.on(MASTER));
        assertResumesAt(85, "");
    }
}
