package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.BACK_UP_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME_AND_FAIL;
import static io.tidemark.broker.simulation.Event.Kind.COPY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.EDIT_FILE;
import static io.tidemark.broker.simulation.Event.Kind.FORGET_BROKER;
import static io.tidemark.broker.simulation.Event.Kind.LOSE_FILE;
import static io.tidemark.broker.simulation.Event.Kind.NEW_ADDRESS;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.PUT_BACK_FILE;
import static io.tidemark.broker.simulation.Event.Kind.RECREATE_TOPIC;
import static io.tidemark.broker.simulation.Event.Kind.RESET_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.RESTORE_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.SET_CLOCK;
import static io.tidemark.broker.simulation.Event.Kind.SET_JAR;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static io.tidemark.broker.simulation.Event.Kind.USE_COPY_OF_STORE;
import static io.tidemark.broker.simulation.Event.Kind.USE_EMPTY_LOG;
import static io.tidemark.broker.simulation.Event.Kind.USE_EMPTY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.USE_RIGHT_STORE;
import static io.tidemark.broker.simulation.Event.Kind.WIPE_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static io.tidemark.broker.simulation.Event.Target.OTHER;
import static io.tidemark.broker.simulation.Event.Target.SLAVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays one script for each fault that is known to mislead a plug-in. The oracle checks every consumer that starts. */
class KnownFaultsTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);
    /** Long enough for the broker to save its offsets. */
    private static final Event SAVE = PASS.with(55);

    private static final Event ATTACH = PASS.with(30);
    private static final Event STOPS = STOP.on(MASTER);
    private static final Event CRASHES = CRASH.on(MASTER);
    private static final Event STARTS = START.on(MASTER);

    private Simulation simulation = consumed(Setup.PLAIN);

    /** Returns a simulation whose group is at 80 of 100, with a copy of the store from when it was at 20. */
    private static Simulation consumed(Setup setup) {
        return new Simulation(setup, null)
                .play(List.of(
                        PRODUCE.with(100), CONSUME.with(80), SAVE, COPY_STORE.on(MASTER), CONSUME.with(20), SAVE));
    }

    private void play(Event... events) {
        simulation.play(List.of(events));
    }

    /** Checks the group's offset in Tidemark and the broker's latest notice, and then starts a consumer. */
    private void assertResumesAt(long offset, String notice) {
        play(ATTACH);
        assertThat(simulation.world.tidemark.offset(QUEUE)).isEqualTo(offset);
        play(CONSUME.with(0));
        assertThat(simulation.world.tidemark.notice()).isEqualTo(notice);
    }

    @Test
    void oneStartOnAnEmptyDirectory() {
        play(STOPS, USE_EMPTY_STORE.on(MASTER), STARTS, SAVE, STOPS, USE_RIGHT_STORE.on(MASTER), STARTS);
        assertResumesAt(80, "other-log");
    }

    @Test
    void clientsUseTheWrongStore() {
        play(STOPS, USE_EMPTY_STORE.on(MASTER), STARTS, ATTACH, PRODUCE.with(95), CONSUME.with(0), SAVE);
        play(STOPS, USE_RIGHT_STORE.on(MASTER), STARTS);
        assertResumesAt(80, "other-log");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void oneStartWithoutTheLog(int messages) {
        play(STOPS, USE_EMPTY_LOG.on(MASTER), STARTS, ATTACH, PRODUCE.with(messages), SAVE);
        play(STOPS, USE_RIGHT_STORE.on(MASTER), STARTS);
        assertResumesAt(80, "other-log");
    }

    @Test
    void oneStartOnAnOldCopyOfTheStore() {
        play(PRODUCE.with(5), CONSUME.with(15), SAVE);
        play(STOPS, USE_COPY_OF_STORE.on(MASTER), STARTS, SAVE, STOPS, USE_RIGHT_STORE.on(MASTER), STARTS);
        assertResumesAt(90, "diverged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOtherClustersBrokerStartsFirst(boolean sameClusterName) {
        simulation = consumed(new Setup(
                Setup.Replication.NONE,
                0,
                true,
                false,
                false,
                false,
                Setup.Nodes.CURRENT,
                sameClusterName,
                Setup.Bug.NONE));
        play(
                START.on(OTHER),
                ATTACH,
                PRODUCE.with(100).on(OTHER),
                CONSUME.with(80).on(OTHER),
                SAVE);
        play(
                STOP.on(OTHER),
                ATTACH,
                STOPS,
                ATTACH,
                START.on(OTHER),
                ATTACH,
                CONSUME.with(0).on(OTHER));
        assertThat(simulation.world.tidemark.notice()).isEqualTo(sameClusterName ? "other-log" : "name-clash");
    }

    @Test
    void theClockIsAnHourBehindDuringAnOutage() {
        play(CRASHES, TIDEMARK_DOWN.with(0), SET_CLOCK.with(0), STARTS, ATTACH, CONSUME.with(5), SAVE);
        play(STOPS, TIDEMARK_UP.with(0), STARTS);
        assertResumesAt(95, "");
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP", "CRASH"})
    void anOlderOffsetFileIsPutBack(Event.Kind end) {
        play(end.on(MASTER), PUT_BACK_FILE.on(MASTER), STARTS);
        assertResumesAt(20, "replaced-file");
    }

    @Test
    void theOffsetFileIsEditedAfterACrash() {
        play(ATTACH, CRASHES, EDIT_FILE.with(50), STARTS);
        assertResumesAt(50, "replaced-file");
    }

    @Test
    void anOffsetIsBeyondARecreatedQueueOfAnOldBroker() {
        simulation = consumed(new Setup(
                Setup.Replication.NONE, 0, true, false, true, false, Setup.Nodes.CURRENT, true, Setup.Bug.NONE));
        play(
                STOPS,
                SET_JAR.with(2),
                STARTS,
                RECREATE_TOPIC.on(MASTER),
                PRODUCE.with(60),
                STOPS,
                SET_JAR.with(0),
                STARTS);
        assertResumesAt(80, "");
    }

    @Test
    void aPopCheckpointIsLostWithTheBrokersMemory() {
        simulation = consumed(new Setup(
                Setup.Replication.NONE, 0, true, false, false, true, Setup.Nodes.CURRENT, true, Setup.Bug.NONE));
        play(PASS.with(6), CONSUME_AND_FAIL.with(0), PASS.with(3), CRASHES, STARTS);
        assertResumesAt(80, "");
    }

    @Test
    void aWholeStoreWithTheSameLogIsRestored() {
        play(STOPS, USE_COPY_OF_STORE.on(MASTER), STARTS);
        assertResumesAt(20, "replaced-file");
    }

    @Test
    void aCopyFromJustBeforeTheStopIsRestored() {
        play(COPY_STORE.on(MASTER), CONSUME.with(10), PASS.with(2), STOPS, USE_COPY_OF_STORE.on(MASTER), STARTS);
        assertResumesAt(80, "replaced-file");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theOffsetFileIsLost(int withBackup) {
        play(CONSUME.with(10), PASS.with(2), CRASHES, LOSE_FILE.with(withBackup), STARTS);
        assertResumesAt(90, "");
    }

    @Test
    void theOffsetFileIsLostTwiceAndTheSameBackupIsLoaded() {
        play(CRASHES, LOSE_FILE.with(0), STARTS, CONSUME.with(10), PASS.with(4), CRASHES, LOSE_FILE.with(0), STARTS);
        assertResumesAt(90, "");
    }

    @Test
    void theStoreMovesToAnotherHost() {
        play(CONSUME.with(10), PASS.with(2), CRASHES, NEW_ADDRESS.on(MASTER), STARTS);
        assertResumesAt(90, "");
    }

    @Test
    void masterAndSlaveAreSwappedAndSwappedBack() {
        simulation = consumed(Setup.PLAIN.with(Setup.Replication.MANUAL));
        play(PROMOTE.on(MASTER), START.on(SLAVE), ATTACH, CONSUME.with(10), PASS.with(2), PROMOTE.on(MASTER));
        assertResumesAt(90, "");
    }

    @Test
    void theJarIsInstalledOnANewStoreAfterTheBrokerWasForgotten() {
        play(STOPS, FORGET_BROKER.on(MASTER), USE_EMPTY_STORE.on(MASTER), SET_JAR.with(2), STARTS, PRODUCE.with(100));
        play(STOPS, SET_JAR.with(0), STARTS);
        assertResumesAt(80, "other-log");
    }

    @ParameterizedTest
    @EnumSource(names = {"RESET_IN_TIDEMARK", "DELETE_GROUP_IN_TIDEMARK"})
    void aChangeFromWhileTheJarWasRemovedIsNotApplied(Event.Kind change) {
        play(STOPS, SET_JAR.with(2), STARTS, change.with(0), CONSUME.with(10), SAVE);
        play(STOPS, SET_JAR.with(0), STARTS, ATTACH);
        assertThat(simulation.world.tidemark.offset(QUEUE)).isEqualTo(90);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("dropped-changes");
    }

    @Test
    void aResetFromWhileTheJarWasRemovedIsNotAppliedAfterADetachedRun() {
        play(STOPS, SET_JAR.with(2), STARTS, RESET_IN_TIDEMARK.with(0), CONSUME.with(10), STOPS);
        play(TIDEMARK_DOWN.with(0), SET_JAR.with(0), STARTS, SAVE, STOPS, TIDEMARK_UP.with(0), STARTS);
        assertResumesAt(90, "dropped-changes");
    }

    @Test
    void tidemarkIsWiped() {
        play(WIPE_TIDEMARK.on(MASTER));
        assertResumesAt(80, "");
    }

    @Test
    void aResetInARestoredBackupIsNotAppliedAgain() {
        play(STOPS, RESET_IN_TIDEMARK.with(0), BACK_UP_TIDEMARK.on(MASTER), STARTS, ATTACH, CONSUME.with(10), SAVE);
        play(RESTORE_TIDEMARK.on(MASTER));
        assertResumesAt(90, "dropped-changes");
    }
}
