package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.CUT_OFF;
import static io.tidemark.broker.simulation.Event.Kind.DEPOSE;
import static io.tidemark.broker.simulation.Event.Kind.EDIT_FILE;
import static io.tidemark.broker.simulation.Event.Kind.FAIL_TO_START;
import static io.tidemark.broker.simulation.Event.Kind.NEW_ADDRESS;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PAUSE;
import static io.tidemark.broker.simulation.Event.Kind.POWER_CUT;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.REJOIN;
import static io.tidemark.broker.simulation.Event.Kind.RESET_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.RESUME;
import static io.tidemark.broker.simulation.Event.Kind.SET_JAR;
import static io.tidemark.broker.simulation.Event.Kind.SET_LINK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static io.tidemark.broker.simulation.Event.Kind.USE_EMPTY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.WIPE_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static io.tidemark.broker.simulation.Event.Target.SLAVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the ordinary failures of hosts and networks. The oracle checks each script too. */
class RealFailuresTest {
    private static final Position QUEUE = Position.ofGroup(Position.FROM_FIRST).get(0);
    private static final Setup CONTROLLER = Setup.PLAIN.with(Setup.Replication.CONTROLLER);
    private static final Setup PLAIN_SLAVE = Setup.PLAIN.with(Setup.Replication.MANUAL);

    private static final Event CRASHES = CRASH.on(MASTER);
    private static final Event STARTS = START.on(MASTER);
    private static final Event ELECTION = PROMOTE.with(0);
    private static final Event SEND = PASS.with(4);

    /** Longer than a master waits for a slave, and than a slave waits before it passes commits on. */
    private static final Event WAIT = PASS.with(55);

    private Simulation simulation = new Simulation(CONTROLLER, null);

    /** Brings the group to 80 of 100, while the files and the slave's copy have 20. */
    private void consumeOn(Setup setup) {
        simulation = new Simulation(setup, null);
        play(PRODUCE.with(100), CONSUME.with(80), WAIT, CONSUME.with(20), SEND);
    }

    private void play(Event... events) {
        simulation.play(List.of(events));
    }

    /** Starts a consumer that reads nothing, and checks its offset. */
    private void assertResumesAt(long offset) {
        play(CONSUME.with(Integer.MAX_VALUE), WAIT);
        assertThat(simulation.world.tidemark.offset(QUEUE)).isEqualTo(offset);
    }

    private void assertResumesQuietlyAt(long offset) {
        assertResumesAt(offset);
        assertThat(simulation.world.tidemark.notice()).isEmpty();
    }

    @Test
    void twoElectionsHaveNoMessageBetweenThem() {
        consumeOn(CONTROLLER);
        play(ELECTION, SEND, ELECTION);
        assertResumesQuietlyAt(80);
    }

    @Test
    void anObserverWithoutCopiesTakesOverAndHandsBack() {
        consumeOn(CONTROLLER.withoutCopies());
        play(STOP.on(SLAVE), SET_JAR.with(3).on(SLAVE), START.on(SLAVE), WAIT);
        play(ELECTION, new Event(CONSUME, MASTER, 2, 0), PASS.with(800), ELECTION);
        assertResumesQuietlyAt(80);
    }

    @Test
    void aPromotedSlaveDoesNotRepeatAResetBecauseItLacksAnother() {
        consumeOn(CONTROLLER);
        play(new Event(CONSUME, MASTER, 2, 0), SEND, RESET_IN_TIDEMARK.with(0), PASS.with(10));
        // The stalled slave holds the commit back, but copies it.
        play(PASS.with(68), SET_LINK.with(1), PRODUCE.with(1), CONSUME.with(51), PASS.with(5));
        play(new Event(RESET_IN_TIDEMARK, MASTER, 2, 0), SEND, CRASHES, ELECTION);
        assertResumesAt(50);
    }

    @Test
    void aMasterCrashesBetweenApplyingAResetAndConfirmingIt() {
        consumeOn(CONTROLLER.withoutCopies());
        play(ELECTION, WAIT, ELECTION, WAIT, CRASHES, STOP.on(SLAVE), RESET_IN_TIDEMARK.with(40));
        // Tidemark serves the claim and the load, but not the first write.
        play(TIDEMARK_DOWN.with(6), STARTS, SEND, CRASHES, TIDEMARK_UP.with(0));
        play(STARTS, SEND, CRASHES, START.on(SLAVE), ELECTION);
        assertResumesAt(50);
    }

    @Test
    void aMasterThatRanAloneSkipsNoMessageForItsSlavesCommit() {
        consumeOn(PLAIN_SLAVE);
        // Only the slave keeps these ten messages, and the group reads them there.
        play(PRODUCE.with(10), SEND, POWER_CUT.on(MASTER), CONSUME.with(0), WAIT);
        // The master stores others at their offsets, and crashes before it saves its table.
        play(CUT_OFF.on(MASTER), STARTS, PRODUCE.with(10), SEND, CRASHES, TIDEMARK_UP.with(0), STARTS);
        assertResumesAt(100);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("short-log");
    }

    @Test
    void aMasterThatCrashedBeforeItsFirstWriteSkipsNoMessageForItsSlavesCommit() {
        consumeOn(PLAIN_SLAVE);
        play(PRODUCE.with(10), SEND, POWER_CUT.on(MASTER), CONSUME.with(0), WAIT);
        // The stalled slave holds the first write back, which would have corrected the slave's commit.
        play(SET_LINK.with(1), STARTS, PRODUCE.with(10), SEND, CRASHES, STARTS);
        assertResumesAt(100);
    }

    @Test
    void aLiveMasterIsDeposed() {
        consumeOn(CONTROLLER);
        play(DEPOSE.on(MASTER), PRODUCE.with(5), CONSUME.with(0), WAIT, ELECTION);
        assertResumesAt(80);
    }

    @Test
    void thePromotedSlaveLacksALaterMessageOfAnotherTopic() {
        consumeOn(CONTROLLER);
        play(SET_LINK.with(2), PRODUCE_DELAYED.with(1), WAIT, CRASHES, ELECTION);
        assertResumesAt(80);
    }

    @Test
    void theMasterLosesPowerAndConsumersReadTheSlave() {
        consumeOn(PLAIN_SLAVE);
        play(POWER_CUT.on(MASTER), CONSUME.with(10), WAIT, STARTS);
        assertResumesQuietlyAt(90);
    }

    @Test
    void theMasterIsCutOffAndThenRebooted() {
        consumeOn(PLAIN_SLAVE);
        play(CUT_OFF.on(MASTER), SET_LINK.with(2), WAIT, CRASHES, CONSUME.with(10), WAIT, TIDEMARK_UP.with(0), STARTS);
        assertResumesQuietlyAt(90);
    }

    @ParameterizedTest
    @EnumSource(names = {"TIDEMARK_DOWN", "TIDEMARK_FROZEN"})
    void tidemarkFailsTogetherWithTheMaster(Event.Kind outage) {
        consumeOn(CONTROLLER);
        play(outage.with(0), CRASHES, ELECTION, CONSUME.with(100), TIDEMARK_UP.with(0));
        assertResumesQuietlyAt(80);
    }

    @Test
    void aPodReturnsAtANewAddress() {
        consumeOn(Setup.PLAIN);
        play(CRASHES, NEW_ADDRESS.on(MASTER), PASS.with(10), STARTS);
        assertResumesQuietlyAt(80);
    }

    @Test
    void aPausedMasterWakesJustAfterTheElectionAndItsSuccessorFails() {
        consumeOn(CONTROLLER);
        play(PAUSE.on(MASTER), ELECTION, SEND, RESUME.on(MASTER), SEND, REJOIN.on(MASTER), WAIT);
        play(CONSUME.with(10), SEND, CRASHES, ELECTION);
        assertResumesQuietlyAt(90);
    }

    @Test
    void theJarIsAddedToASlaveWithoutCopies() {
        simulation = new Simulation(CONTROLLER.withoutCopies(), null);
        play(STOP.on(SLAVE), USE_EMPTY_STORE.on(SLAVE), SET_JAR.with(2).on(SLAVE), START.on(SLAVE));
        play(PRODUCE.with(100), CONSUME.with(20), WAIT);
        play(STOP.on(SLAVE), SET_JAR.with(0).on(SLAVE), START.on(SLAVE), WAIT, CRASHES, ELECTION);
        assertResumesQuietlyAt(80);
    }

    @Test
    void aQuickFailBackFollowsACommitOnTheSlave() {
        consumeOn(CONTROLLER.withoutCopies());
        play(CRASHES, CONSUME.with(15), ELECTION, START.on(SLAVE), CONSUME.with(10), PASS.with(10), ELECTION);
        assertResumesQuietlyAt(90);
    }

    @Test
    void aNewSlaveGetsACommitBeforeItHasSeenItsMasterWrite() {
        consumeOn(CONTROLLER.withoutCopies());
        play(STOP.on(SLAVE), USE_EMPTY_STORE.on(SLAVE), WAIT, START.on(SLAVE), PASS.with(1));
        play(CRASHES, CONSUME.with(15), ELECTION);
        assertResumesQuietlyAt(85);
    }

    @Test
    void aSlavePausesForThreeSeconds() {
        consumeOn(CONTROLLER);
        play(PAUSE.on(SLAVE), PRODUCE.with(5), CONSUME.with(20), PASS.with(30), RESUME.on(SLAVE));
        play(PRODUCE.with(5), CONSUME.with(20), SEND, CRASHES, ELECTION);
        assertResumesQuietlyAt(90);
    }

    @Test
    void aStopFollowsAFailedStartBeforeTheBrokerHasAttached() {
        consumeOn(Setup.PLAIN);
        play(PRODUCE_DELAYED.with(3), WAIT, CRASHES, FAIL_TO_START.with(1), STARTS, STOP.on(MASTER), STARTS);
        assertResumesQuietlyAt(80);
    }

    @Test
    void aSlaveCommitsOnATailThatItsMasterHasLostAndRewritten() {
        consumeOn(PLAIN_SLAVE);
        play(
                PRODUCE.with(3),
                SEND,
                POWER_CUT.on(MASTER),
                CUT_OFF.on(MASTER),
                SET_LINK.with(2),
                STARTS,
                PRODUCE.with(5),
                WAIT);
        play(STOP.on(MASTER), CONSUME.with(0), WAIT, TIDEMARK_UP.with(0), STARTS);
        assertResumesAt(100);
    }

    @Test
    void aLateCopyBringsAnEditedTable() {
        consumeOn(CONTROLLER);
        play(
                STOP.on(MASTER),
                EDIT_FILE.with(50),
                STARTS,
                PAUSE.on(MASTER),
                ELECTION,
                RESUME.on(MASTER),
                REJOIN.on(MASTER),
                SEND);
        assertResumesAt(50);
    }

    @Test
    void aLateCopyBringsAResetOfAMasterThatHasLostItsJarJustAfterASave() {
        consumeOn(CONTROLLER);
        // The pause moves the marks away from the moments of the saves.
        play(PAUSE.on(MASTER), PASS.with(11), RESUME.on(MASTER));
        play(
                PASS.with(100 - (int) simulation.world.millis / World.SLICE_MILLIS + 1),
                CRASHES,
                SET_JAR.with(2),
                STARTS,
                Event.Kind.RESET.with(50));
        play(PAUSE.on(MASTER), ELECTION, RESUME.on(MASTER), REJOIN.on(MASTER), SEND);
        assertResumesAt(50);
    }

    @Test
    void aSlowFirstClaimIsNoTimedOutLoad() {
        List<String> trace = new ArrayList<>();
        simulation = new Simulation(Setup.PLAIN, trace);
        play(STOP.on(MASTER), WIPE_TIDEMARK.on(MASTER), Event.Kind.TIDEMARK_FROZEN.with(2), STARTS, PASS.with(25));
        assertThat(trace).noneMatch(line -> line.contains("WARN"));
        play(WAIT);
        assertThat(trace).anyMatch(line -> line.contains("WARN tidemarkState=DETACHED"));
    }

    @Test
    void aTimedOutLoadSaysThatTheStandbyStateIsServed() {
        List<String> trace = new ArrayList<>();
        simulation = new Simulation(CONTROLLER, trace);
        play(PRODUCE.with(100), WAIT, CONSUME.with(20), SEND, Event.Kind.TIDEMARK_FROZEN.with(0), ELECTION, WAIT);
        assertThat(trace)
                .filteredOn(line -> line.contains("offsets were not loaded"))
                .singleElement()
                .asString()
                .contains("serving an earlier state of them");
    }

    @Test
    void aLoadThatWaitsForADeadMastersClaimAsksNothingOfTheOperator() {
        List<String> trace = new ArrayList<>();
        simulation = new Simulation(PLAIN_SLAVE, trace);
        play(PRODUCE.with(100), WAIT, SET_LINK.with(2), PRODUCE.with(10), CONSUME.with(0), WAIT);
        play(PRODUCE.with(10), CONSUME.with(0), PASS.with(2), CRASHES, ELECTION, WAIT);
        assertThat(trace)
                .anyMatch(line -> line.contains("b: attached"))
                .noneMatch(line -> line.contains("offsets were not loaded") || line.contains("brokers forget"));
    }

    @Test
    void aStrictMasterDeliversFromItsStandbyStateWithoutTidemark() {
        consumeOn(new Setup(
                Setup.Replication.CONTROLLER, 1, false, true, false, false, Setup.Nodes.CURRENT, true, Setup.Bug.NONE));
        play(PRODUCE_DELAYED.with(3), WAIT, TIDEMARK_DOWN.with(0), ELECTION, WAIT);
        assertThat(simulation.world.masterHost.store.queue(SimulatedDelayLevels.COPIES, 0, Long.MAX_VALUE))
                .hasSize(3);
    }

    @Test
    void anActingMasterRestartsBeforeItHasMergedAReset() {
        consumeOn(Setup.PLAIN.with(Setup.Replication.ACTING));
        play(RESET_IN_TIDEMARK.with(40), SEND, CRASHES, PASS.with(10), ELECTION, WAIT);
        assertResumesAt(50);
    }

    @Test
    void aSlaveWithoutCopiesIsPromotedByHandAfterTidemarkWasWiped() {
        consumeOn(PLAIN_SLAVE.withoutCopies());
        play(WIPE_TIDEMARK.on(MASTER), WAIT, CONSUME.with(10), WAIT, CRASHES, WAIT, ELECTION);
        assertResumesQuietlyAt(90);
    }

    @Test
    void aSlaveReportsThatItHasServedOldOffsetsWithoutTidemark() {
        consumeOn(PLAIN_SLAVE);
        play(
                TIDEMARK_DOWN.with(0),
                CRASHES,
                CRASH.on(SLAVE),
                START.on(SLAVE),
                CONSUME.with(100),
                TIDEMARK_UP.with(0),
                WAIT);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("late-load");
    }

    @Test
    void aDeadPredecessorWithAnotherLogIsNoNameClash() {
        simulation = new Simulation(PLAIN_SLAVE, null);
        play(SET_LINK.with(2), PRODUCE.with(3), WAIT, TIDEMARK_DOWN.with(0), ELECTION, WAIT, TIDEMARK_UP.with(0), WAIT);
        assertThat(simulation.world.tidemark.notice()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFailedStartWritesAnEmptyFile(int withDelayFile) {
        consumeOn(Setup.PLAIN);
        play(PRODUCE_DELAYED.with(3), WAIT, CRASHES, FAIL_TO_START.with(withDelayFile), STARTS);
        assertResumesQuietlyAt(80);
    }
}
