package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.LOSE_FILE;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.RESET_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.SET_JAR;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.USE_EMPTY_STORE;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays scripts with {@code tidemarkMode=observe}. The model fails a script in which an observer interferes with its broker. */
class ObserveModeTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);
    private static final Event OBSERVE = SET_JAR.with(3);
    private static final Event FULL = SET_JAR.with(0);
    private static final Event STARTS = START.on(MASTER);
    private static final Event ATTACH = PASS.with(15);

    private final Simulation simulation = new Simulation(Setup.PLAIN, null);
    private final SimulatedTidemark tidemark = simulation.world.tidemark;

    private void play(Event... events) {
        simulation.play(List.of(events));
    }

    private @Nullable Long brokersOffset() {
        return Tables.get(Objects.requireNonNull(simulation.world.masterHost.broker).tables.own, QUEUE);
    }

    /** Ends with a file that has the offset 20, while the group is at 80 and 7 delayed messages have been delivered. */
    private void consumeAndCrash(Event mode) {
        play(STOP.on(MASTER), mode, STARTS, PRODUCE.with(100), CONSUME.with(80), PASS.with(55));
        play(CONSUME.with(20), PRODUCE_DELAYED.with(7), ATTACH, CRASH.on(MASTER));
        assertThat(tidemark.offset(QUEUE)).isEqualTo(80);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void observerKeepsItsOffsetsAndCountsRepeatedMessages(boolean observedBefore) {
        consumeAndCrash(observedBefore ? OBSERVE : FULL);

        play(OBSERVE, STARTS, ATTACH);

        assertThat(brokersOffset()).isEqualTo(20);
        assertThat(tidemark.offset(QUEUE)).isEqualTo(80);
        play(CONSUME.with(20), PASS.with(55));
        assertThat(tidemark.observation)
                .contains("(event=restart ", " outcome=observed repeats=7 ", "mode=observe repeats=120)");
        assertThat(tidemark.notice()).isEmpty();
    }

    @Test
    void fullModeLoadsAnObserversPublishedOffsets() {
        consumeAndCrash(OBSERVE);

        play(FULL, STARTS, ATTACH);

        assertThat(brokersOffset()).isEqualTo(80);
    }

    @Test
    void aLostFileCountsFromTheStartOfEachQueue() {
        consumeAndCrash(OBSERVE);

        play(LOSE_FILE.with(1), STARTS, CONSUME.with(20), ATTACH, PASS.with(55));

        assertThat(tidemark.observation).contains("repeats=160)");
    }

    @Test
    void observerCannotEstimateTheGainBeforeTheFirstSave() {
        play(PRODUCE.with(100), STOP.on(MASTER), SET_JAR.with(2), STARTS, CONSUME.with(80), STOP.on(MASTER));

        play(OBSERVE, STARTS, CONSUME.with(20), ATTACH, CRASH.on(MASTER), STARTS, ATTACH);

        assertThat(tidemark.observation).startsWith("cannot tell");
    }

    @Test
    void offsetsOfAnotherLogWouldHaveSavedNothing() {
        consumeAndCrash(OBSERVE);

        play(USE_EMPTY_STORE.on(MASTER), STARTS, ATTACH);

        assertThat(tidemark.observation).contains("saved 0 repeated", "log=OTHER");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResetThatReachesAnObserverIsDroppedForGood(boolean whileStopped) {
        consumeAndCrash(OBSERVE);
        play(STARTS, ATTACH, CONSUME.with(20), ATTACH);

        play(whileStopped ? STOP.on(MASTER) : PASS.with(0), RESET_IN_TIDEMARK.with(0), STARTS, ATTACH);

        assertThat(tidemark.notice()).isEqualTo("dropped-changes");
        assertThat(tidemark.isHeld(QUEUE)).isFalse();
        play(STOP.on(MASTER), FULL, STARTS, ATTACH);
        assertThat(brokersOffset()).isEqualTo(80);
    }
}
