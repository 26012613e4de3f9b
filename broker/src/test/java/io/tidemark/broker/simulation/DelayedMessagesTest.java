package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.COPY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.LOSE_DELAY_FILE;
import static io.tidemark.broker.simulation.Event.Kind.LOSE_FILE;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.PUT_BACK_DELAY_FILE;
import static io.tidemark.broker.simulation.Event.Kind.SET_LINK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.USE_EMPTY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.USE_RIGHT_STORE;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays scripts with delayed messages, and counts the copies that the last master's log has. */
class DelayedMessagesTest {
    private static final Event CRASHES = CRASH.on(MASTER);
    private static final Event STARTS = START.on(MASTER);
    private static final Event DELIVER = PASS.with(25);

    private Simulation simulation = delivered(Setup.PLAIN);

    /** Returns a simulation that has delivered 10 messages and saved that, and then delivered 5 more. */
    private static Simulation delivered(Setup setup) {
        return new Simulation(setup, null)
                .play(List.of(
                        PRODUCE_DELAYED.with(10),
                        PASS.with(100),
                        COPY_STORE.on(MASTER),
                        PRODUCE_DELAYED.with(5),
                        DELIVER));
    }

    private int copiesAfter(Event... events) {
        simulation.play(List.of(events)).play(List.of(DELIVER));
        return simulation
                .world
                .masterHost
                .store
                .queue(SimulatedDelayLevels.COPIES, 0, Long.MAX_VALUE)
                .size();
    }

    @Test
    void aCrashRepeatsNoDelivery() {
        assertThat(copiesAfter(CRASHES, STARTS)).isEqualTo(15);
    }

    @Test
    void aSwitchOverRepeatsNoDelivery() {
        simulation = delivered(Setup.PLAIN.with(Setup.Replication.CONTROLLER));
        assertThat(copiesAfter(CRASHES, PROMOTE.on(MASTER))).isEqualTo(15);
    }

    @Test
    void aLostFileRepeatsNoDelivery() {
        assertThat(copiesAfter(CRASHES, LOSE_DELAY_FILE.with(1), STARTS)).isEqualTo(15);
    }

    @ParameterizedTest
    @EnumSource(names = {"TIDEMARK_DOWN", "TIDEMARK_FROZEN"})
    void withoutTidemarkDeliveryResumesFromTheBrokersFile(Event.Kind outage) {
        assertThat(copiesAfter(CRASHES, outage.with(0), STARTS)).isEqualTo(20);
    }

    @Test
    void aSlaveThatLacksTheCopiesDeliversThemItself() {
        simulation = delivered(Setup.PLAIN.with(Setup.Replication.CONTROLLER));
        simulation.play(List.of(PASS.with(30), PRODUCE_DELAYED.with(3), PASS.with(2), SET_LINK.with(2), DELIVER));

        assertThat(copiesAfter(CRASHES, PROMOTE.on(MASTER))).isEqualTo(18);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("short-log");
        assertThat(simulation.world.tidemark.observation).contains("outcome=kept");
    }

    @Test
    void deliveriesOnAWrongStoreSkipNoMessageOfTheRightOne() {
        simulation.play(List.of(PRODUCE_DELAYED.with(3), STOP.on(MASTER), USE_EMPTY_STORE.on(MASTER), STARTS));
        simulation.play(List.of(PRODUCE.with(1), CONSUME.with(0), PRODUCE_DELAYED.with(17), DELIVER));

        assertThat(copiesAfter(STOP.on(MASTER), USE_RIGHT_STORE.on(MASTER), STARTS))
                .isEqualTo(18);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatIsPutBackIsFollowed(boolean losesConsumerOffsets) {
        simulation.play(List.of(STOP.on(MASTER), PUT_BACK_DELAY_FILE.on(MASTER)));
        simulation.play(losesConsumerOffsets ? List.of(LOSE_FILE.with(1)) : List.of());

        assertThat(copiesAfter(STARTS)).isEqualTo(20);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("replaced-file");
    }
}
