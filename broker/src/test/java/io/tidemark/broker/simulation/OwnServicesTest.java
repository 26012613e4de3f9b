package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.COPY_STORE;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.PUT_BACK_FILE;
import static io.tidemark.broker.simulation.Event.Kind.SET_LINK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static io.tidemark.broker.simulation.Event.Target.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Plays scripts with the {@link SimulatedRetries}, and counts the retries that the last master's log has. */
class OwnServicesTest {
    private static final Setup WITHOUT_COPIES =
            Setup.PLAIN.with(Setup.Replication.CONTROLLER).withoutCopies();
    private static final Event CRASHES = CRASH.on(MASTER);
    private static final Event STARTS = START.on(MASTER);
    private static final Event WORK = PASS.with(25);

    private Simulation simulation = retried(Setup.PLAIN);

    /** Returns a simulation that has written 10 retries and saved that, and then written 5 more. */
    private static Simulation retried(Setup setup) {
        return new Simulation(setup, null)
                .play(List.of(
                        PRODUCE_DELAYED.with(10),
                        PASS.with(100),
                        COPY_STORE.on(MASTER),
                        PRODUCE_DELAYED.with(5),
                        WORK));
    }

    private int retriesAfter(Event... events) {
        simulation.play(List.of(events)).play(List.of(WORK));
        return simulation
                .world
                .masterHost
                .store
                .queue(SimulatedRetries.COPIES, 0, Long.MAX_VALUE)
                .size();
    }

    @Test
    void aCrashRepeatsNoRetry() {
        assertThat(retriesAfter(CRASHES, STARTS)).isEqualTo(15);
    }

    @Test
    void aSlaveWithoutCopiesRepeatsNoRetryAndWritesThePendingOnes() {
        simulation = retried(WITHOUT_COPIES);

        assertThat(retriesAfter(PRODUCE_DELAYED.with(3), PASS.with(2), CRASHES, PROMOTE.on(MASTER)))
                .isEqualTo(18);
    }

    @Test
    void theStandbyStateServesWhileTidemarkIsDown() {
        simulation = retried(WITHOUT_COPIES);

        assertThat(retriesAfter(TIDEMARK_DOWN.with(0), CRASHES, PROMOTE.on(MASTER)))
                .isEqualTo(15);
    }

    @Test
    void aSlaveThatLacksTheRetriesWritesThemItself() {
        simulation = retried(WITHOUT_COPIES);
        simulation.play(List.of(PRODUCE_DELAYED.with(3), PASS.with(2), SET_LINK.with(2), WORK));

        assertThat(retriesAfter(CRASHES, PROMOTE.on(MASTER))).isEqualTo(18);
    }

    @Test
    void withoutTidemarkTheServiceResumesFromTheBrokersFile() {
        assertThat(retriesAfter(CRASHES, TIDEMARK_DOWN.with(0), STARTS)).isEqualTo(20);
    }

    @Test
    void aLateLoadIsReportedEvenIfOnlyAServiceHasRepeated() {
        simulation.play(List.of(CRASHES));
        Store store = simulation.world.masterHost.store;
        store.delayFile = new Delays(15, 15, 0, store.last());
        store.record = store.record.replaceFirst(" delayFile=\\d+", " delayFile=16");

        assertThat(retriesAfter(TIDEMARK_DOWN.with(0), STARTS, WORK, TIDEMARK_UP.with(0)))
                .isEqualTo(20);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("late-load");
    }

    @Test
    void anObserverRepeatsAsAStockBrokerDoes() {
        simulation.world.masterHost.jar = Host.Jar.OBSERVING;

        assertThat(retriesAfter(CRASHES, STARTS)).isEqualTo(20);
    }

    @Test
    void aFileThatIsPutBackIsFollowed() {
        assertThat(retriesAfter(STOP.on(MASTER), PUT_BACK_FILE.on(MASTER), STARTS))
                .isEqualTo(20);
        assertThat(simulation.world.tidemark.notice()).isEqualTo("replaced-file");
        assertThat(simulation.world.tidemark.observation).contains("outcome=kept");
    }
}
