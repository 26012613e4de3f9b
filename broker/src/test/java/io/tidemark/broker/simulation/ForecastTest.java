package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.CUT_OFF;
import static io.tidemark.broker.simulation.Event.Kind.EDIT_FILE;
import static io.tidemark.broker.simulation.Event.Kind.NEW_ADDRESS;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PAUSE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.REJOIN;
import static io.tidemark.broker.simulation.Event.Kind.RESUME;
import static io.tidemark.broker.simulation.Event.Kind.SET_JAR;
import static io.tidemark.broker.simulation.Event.Kind.SET_LINK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static io.tidemark.broker.simulation.Event.Target.SLAVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.RepeatCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what members forecast with what they record after the failure. The group reads two queues. */
class ForecastTest {
    private static final Setup CONTROLLER = Setup.PLAIN.with(Setup.Replication.CONTROLLER);
    private static final Event SEND = PASS.with(4);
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

    private SimulatedBroker broker(Event.Target target) {
        Host host = target == MASTER ? simulation.world.masterHost : simulation.world.slaveHosts.get(0);
        return Objects.requireNonNull(host.broker);
    }

    private Replicator plugin(Event.Target target) {
        return Objects.requireNonNull(broker(target).plugin);
    }

    private String forecast(Event.Target target) {
        Forecast forecast = plugin(target).status().forecast();
        RepeatCount repeats = forecast.repeats;
        return "%s/%s %d:%d"
                .formatted(
                        forecast.outcome,
                        forecast.kind,
                        repeats == null ? -1 : repeats.without,
                        repeats == null ? -1 : repeats.with);
    }

    private String record() {
        return simulation.world.tidemark.observation;
    }

    @Test
    void aNewSiteIsProtectedAndHasNoRecord() {
        assertThat(forecast(MASTER)).startsWith("PROTECTED");
        assertThat(forecast(SLAVE)).isEqualTo("PROTECTED/ 0:0");
        assertThat(record()).isEmpty();
    }

    @Test
    void theFirstMessageIsNotTakenForAnotherLog() {
        play(PRODUCE.with(1), PASS.with(1));
        assertThat(List.of(forecast(MASTER), forecast(SLAVE))).allMatch(text -> text.startsWith("UNKNOWN/empty-log"));
        play(PASS.with(12));
        assertThat(List.of(forecast(MASTER), forecast(SLAVE))).allMatch(text -> text.startsWith("PROTECTED"));
    }

    @Test
    void aPromotionAvoidsWhatTheSlaveHasForecastOnlyOnceAConsumerStarts() {
        consumeOn(CONTROLLER);
        assertThat(forecast(SLAVE)).isEqualTo("PROTECTED/ 120:0");
        play(CRASH.on(MASTER), PROMOTE.with(0), WAIT);
        assertThat(record())
                .contains("(event=promotion from=a-0:10911 to=b-0:10911 avoided=0 outcome=protected ")
                .doesNotContain("repeats=");
        play(CONSUME.with(20), CONSUME.with(10), WAIT);
        assertThat(record()).endsWith("mode=full repeats=120)");
    }

    @Test
    void aRestartAtANewAddressAvoidsWhatTheMasterHasForecastAndItsDeliveries() {
        consumeOn(Setup.PLAIN);
        play(PRODUCE_DELAYED.with(7), PASS.with(15));
        assertThat(forecast(MASTER)).isEqualTo("PROTECTED/ 127:0");
        assertThat(plugin(MASTER).status().forecast().repeats)
                .extracting("runningWithout")
                .isEqualTo(7L);
        play(CRASH.on(MASTER), NEW_ADDRESS.on(MASTER), WAIT, START.on(MASTER), WAIT);
        assertThat(record()).contains("(event=restart from=a-0:10911 to=a-1:10911 avoided=7 outcome=protected ");
    }

    @Test
    void anObservingSlaveIsUnprotectedAndGivesTheGainOfTheFullMode() {
        consumeOn(CONTROLLER.withoutCopies());
        play(STOP.on(SLAVE), SET_JAR.with(3).on(SLAVE), START.on(SLAVE), WAIT);
        assertThat(forecast(SLAVE)).isEqualTo("UNPROTECTED/observing 160:0");
    }

    @Test
    void aStalledSlaveCountsTheProgressThatItCannotProveUntilItCatchesUp() {
        consumeOn(CONTROLLER.withoutCopies());
        play(SET_LINK.with(1), PRODUCE.with(5), CONSUME.with(0), WAIT);
        assertThat(forecast(SLAVE)).isEqualTo("UNPROTECTED/lagging 200:40");
        assertThat(plugin(SLAVE).status().forecast().behindMillis).isBetween(3_000L, 5_500L);
        play(SET_LINK.with(0), SEND);
        assertThat(forecast(SLAVE)).isEqualTo("PROTECTED/ 210:0");
    }

    @Test
    void aSlaveThatCannotReachTidemarkWarnsAtOnceAndShowsTheCause() {
        List<String> trace = new ArrayList<>();
        simulation = new Simulation(CONTROLLER, trace);
        assertThat(plugin(SLAVE).status().fields()).containsEntry("tidemarkCause", "none");
        play(CUT_OFF.on(SLAVE), PASS.with(12));
        assertThat(trace).anyMatch(line -> line.matches(".* b: WARN .*cause: timed out"));
        assertThat(plugin(SLAVE).status().fields()).containsEntry("tidemarkCause", "timed out");
        play(WAIT);
        assertThat(forecast(SLAVE)).startsWith("UNPROTECTED/unreachable");
    }

    @Test
    void aSlaveOfAMasterWithoutTheJarIsUnprotected() {
        consumeOn(CONTROLLER);
        play(STOP.on(MASTER), SET_JAR.with(2), START.on(MASTER), WAIT);
        assertThat(forecast(SLAVE)).startsWith("UNPROTECTED/replaced-file");
    }

    @Test
    void theRecordSaysWhyABrokerKeptItsOffsets() {
        consumeOn(Setup.PLAIN);
        play(STOP.on(MASTER), EDIT_FILE.with(50), START.on(MASTER), WAIT);
        assertThat(record()).contains("its own were replaced", "avoided=0 outcome=kept");
    }

    @Test
    void theRecordSaysThatConsumersCameBeforeTheLoad() {
        consumeOn(Setup.PLAIN);
        play(TIDEMARK_DOWN.with(0), CRASH.on(MASTER), START.on(MASTER), CONSUME.with(50), TIDEMARK_UP.with(0), WAIT);
        assertThat(record()).contains("avoided=0 outcome=late");
    }

    @Test
    void theRecordOfARestartSaysThatTidemarkHadMissedTheLastRun() {
        consumeOn(Setup.PLAIN);
        play(TIDEMARK_DOWN.with(0), CONSUME.with(10), WAIT, WAIT, WAIT);
        play(CRASH.on(MASTER), TIDEMARK_UP.with(0), START.on(MASTER), WAIT);

        assertThat(record()).contains("event=restart", "outcome=stale");
    }

    @Test
    void theRecordOfAPromotionSaysThatTidemarkHadMissedTheLastMessages() {
        consumeOn(CONTROLLER.withoutCopies());
        play(CUT_OFF.on(MASTER), WAIT, WAIT, PRODUCE.with(10), CONSUME.with(10), SEND);
        play(CRASH.on(MASTER), PROMOTE.with(0), WAIT);

        assertThat(record()).contains("event=promotion", "outcome=stale");
    }

    @Test
    void aPromotionIsProtectedIfOnlyTheSlaveWasCutOffOrTheElectionIsSlow() {
        consumeOn(CONTROLLER.withoutCopies());
        play(CUT_OFF.on(SLAVE), WAIT, WAIT, PRODUCE.with(10), CONSUME.with(10), SEND);
        play(CRASH.on(MASTER), WAIT, WAIT, TIDEMARK_UP.with(0), PROMOTE.with(0), WAIT);

        assertThat(record()).contains("event=promotion", "outcome=protected");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aPromotionIsRecordedWhereverALateCopyInterruptsIt(int requestsBeforeCopy) {
        consumeOn(CONTROLLER);
        promoteWithLateCopy(requestsBeforeCopy);
        assertThat(record()).contains("event=promotion from=a-0:10911 to=b-0:10911");

        promoteWithLateCopy(requestsBeforeCopy);
        assertThat(record()).contains("event=promotion from=b-0:10911 to=a-0:10911");
    }

    @Test
    void aPromotionIsNotStaleIfALateCopyBringsWhatTidemarkHadMissed() {
        consumeOn(CONTROLLER);
        play(CUT_OFF.on(MASTER), WAIT, WAIT, CONSUME.with(10));
        promoteWithLateCopy(0);

        assertThat(record()).contains("event=promotion", "outcome=protected");
    }

    @Test
    void aLateCopyDoesNotHideMessagesThatTidemarkHadMissed() {
        consumeOn(CONTROLLER);
        play(CUT_OFF.on(MASTER), WAIT, WAIT, PRODUCE_DELAYED.with(7), WAIT);
        promoteWithLateCopy(0);

        assertThat(record()).contains("event=promotion", "outcome=stale");
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, avoided=107 outcome=protected",
        "false, true, avoided=0 outcome=stale",
        "true, false, outcome=observed repeats=107",
        "true, true, outcome=observed repeats=0"
    })
    void theServicesWritesCountAsAvoidedUnlessTidemarkHadMissedSome(boolean observes, boolean missed, String expected) {
        consumeOn(CONTROLLER.withoutCopies());
        if (observes) {
            play(STOP.on(SLAVE), SET_JAR.with(3).on(SLAVE), START.on(SLAVE), WAIT);
        }
        play(PRODUCE_DELAYED.with(7), WAIT);
        if (missed) {
            play(CUT_OFF.on(MASTER), WAIT, WAIT, PRODUCE_DELAYED.with(3), WAIT);
        }
        broker(SLAVE).uncopiedWrites = 100;
        play(CRASH.on(MASTER), PROMOTE.with(0), WAIT);

        assertThat(record()).contains(expected + " ");
    }

    @Test
    void theServicesWritesRepeatIfTheirMasterPublishesNoCursor() {
        broker(SLAVE).uncopiedWrites = 100;
        play(PRODUCE.with(1), WAIT);
        assertThat(forecast(SLAVE)).endsWith(" 100:100");
        play(CRASH.on(MASTER), PROMOTE.with(0), WAIT);
        assertThat(record()).contains("avoided=0 ");
    }

    private void promoteWithLateCopy(int requestsBeforeCopy) {
        play(PAUSE.on(MASTER), TIDEMARK_DOWN.with(requestsBeforeCopy), PROMOTE.with(0), PASS.with(2));
        play(RESUME.on(MASTER), REJOIN.on(MASTER), PASS.with(2), TIDEMARK_UP.with(0), WAIT, WAIT);
    }
}
