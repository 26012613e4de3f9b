package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Combinations of faults after which the last master must have exactly its stock twin's offset, and say why if it has declined Tidemark's. */
class SeveralFaultsTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);

    @Test
    void aResetOnAMasterThatLostItsJarInACrashOutlastsALateCopy() {
        assertEndsAt(10, "CONTROLLER", """
                PRODUCE 100, CONSUME 20, PASS 20, CUT_OFF, PASS 60, CRASH, SET_JAR jar=NONE, START, RESET 10,
                PAUSE, PROMOTE, RESUME, PASS 40""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONTROLLER", "CONTROLLER noCopies", "MANUAL noCopies", "ACTING noCopies"})
    void anUnsentResetOutranksAnEarlierOneThatStillWaitsInTidemark(String setup) {
        assertEndsAt(10, setup, """
                PRODUCE 100, CONSUME 20, CONSUME latest, PASS 60, RESET_IN_TIDEMARK 40, PASS 20, CUT_OFF, RESET 10,
                STOP, PROMOTE, TIDEMARK_UP, PASS 50, RESET_IN_TIDEMARK latest, PASS 10, STOP, START SLAVE, PROMOTE,
                PASS 50""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONTROLLER noCopies", "MANUAL noCopies", "ACTING noCopies"})
    void aSlaveWithTheWholeLogDoesNotFollowItsMasterToTheEndOfAShortOne(String setup) {
        assertEndsAt(80, setup, """
                PRODUCE 20, CONSUME, PASS 60, COPY_STORE SLAVE, PRODUCE 80, CONSUME 20, PASS 60, PROMOTE,
                START SLAVE, PASS 60, SET_LINK 2, STOP, USE_COPY_OF_LOG, START, PASS 20, CONSUME, PASS 30, CRASH,
                PROMOTE, PASS 50""");
    }

    /** The transient pool delays the first master's write, so its successor receives the reset too. */
    @ParameterizedTest
    @ValueSource(strings = {"CONTROLLER transientPool", "MANUAL transientPool", "ACTING transientPool"})
    void aMasterThatReturnsDoesNotRepeatAResetThatItHasMergedButNotConfirmed(String setup) {
        playTo(3, setup, """
                PRODUCE 3, PASS 50, CONSUME 1, PASS 70, CRASH SLAVE, CRASH, RESET_IN_TIDEMARK, START, PRODUCE 1,
                CONSUME, CUT_OFF, STOP, TIDEMARK_UP, PROMOTE, PASS 60, PROMOTE, PASS 50""");
    }

    private static void assertEndsAt(long offset, String setup, String events) {
        assertThat(playTo(offset, setup, events).tidemark.notice()).isNotEmpty();
    }

    /** Plays the events, and requires that the last master and its twin end at the offset. */
    private static World playTo(long offset, String setup, String events) {
        Script script = ScriptText.parse("script\n" + setup + "\n" + events)
                .values()
                .iterator()
                .next();
        World world = new Simulation(script.setup(), null).play(script.events()).world;
        Tables tables = Objects.requireNonNull(world.masterHost.broker).tables;

        assertThat(tables.twin(QUEUE).offset()).isEqualTo(offset);
        assertThat(Tables.get(tables.own, QUEUE)).isEqualTo(offset);
        return world;
    }
}
