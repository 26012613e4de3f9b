package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.DELETE_GROUP_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.EDIT_FILE;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.RESET_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.SET_LINK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static io.tidemark.broker.simulation.Event.Target.SLAVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fixed slave has copied the offset 20, has followed Tidemark to 80, and lacks its dead master's last message. */
class RestartedSlaveTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);
    private static final Event WAIT = PASS.with(55);

    private final Simulation simulation = new Simulation(Setup.PLAIN.with(Setup.Replication.MANUAL), null);

    @BeforeEach
    void lag() {
        play(PRODUCE.with(100), CONSUME.with(80), WAIT, CONSUME.with(20), PASS.with(4));
        play(SET_LINK.with(2), PRODUCE_DELAYED.with(1), WAIT, CRASH.on(MASTER));
    }

    private void play(Event... events) {
        simulation.play(List.of(events));
    }

    private long promoteAndResume() {
        play(PROMOTE.with(0), CONSUME.with(Integer.MAX_VALUE), TIDEMARK_UP.with(0), WAIT, WAIT);
        return simulation.world.tidemark.offset(QUEUE);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP", "CRASH"})
    void repeatsNothingAndThenDeletesItsFile(Event.Kind ending) {
        play(ending.on(SLAVE));

        assertThat(promoteAndResume()).isEqualTo(80);
        assertThat(simulation.world.masterHost.store.standbyFile.read()).isEmpty();
    }

    @Test
    void needsNoTidemarkEvenAfterAnotherRunAsSlave() {
        play(TIDEMARK_DOWN.with(0), CRASH.on(SLAVE), START.on(SLAVE), WAIT);

        assertThat(promoteAndResume()).isEqualTo(80);
    }

    @Test
    void followsAnEditOfItsOffsetFile() {
        play(STOP.on(SLAVE), EDIT_FILE.with(10).on(SLAVE));

        assertThat(promoteAndResume()).isEqualTo(10);
    }

    @Test
    void followsALaterResetInTidemark() {
        play(STOP.on(SLAVE), RESET_IN_TIDEMARK.with(8));

        assertThat(promoteAndResume()).isEqualTo(10);
    }

    @Test
    void followsALaterDeleteInTidemark() {
        play(STOP.on(SLAVE), DELETE_GROUP_IN_TIDEMARK.with(0));

        assertThat(promoteAndResume()).isEqualTo(0);
    }
}
