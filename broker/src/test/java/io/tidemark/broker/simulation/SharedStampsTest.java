package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_DOWN;
import static io.tidemark.broker.simulation.Event.Kind.TIDEMARK_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.table.RowNames;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Shows a limit of the plug-in that the oracle does not know: a reset that Tidemark lacks also puts the rows in doubt that share its stamp.
 * The simulated rows share none.
 */
class SharedStampsTest {
    private static final String ROW = RowNames.of(Position.TOPIC, Position.FROM_FIRST);

    @Test
    void noTwoSimulatedRowsShareAStamp() {
        assertThat(Position.ALL.stream().map(Position::row).distinct().map(Stamps::bucket))
                .doesNotHaveDuplicates();
    }

    @Test
    void anUnsentResetOfAnotherRowCostsNoProtection() {
        failOverAfterResetOf(otherRow(false));
    }

    @Test
    void anUnsentResetOfARowWithTheSameStampCostsTheProtection() {
        assertThatThrownBy(() -> failOverAfterResetOf(otherRow(true)))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.kind)
                                .isIn(Violation.Kind.UNPROTECTED, Violation.Kind.FALSE_NOTICE));
    }

    private static String otherRow(boolean sharesStamp) {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> RowNames.of(Position.TOPIC, "other" + number))
                .filter(row -> (Stamps.bucket(row) == Stamps.bucket(ROW)) == sharesStamp)
                .findFirst()
                .orElseThrow();
    }

    /** The first master returns with a saved table that has the reset, and lacks the second master's commits. */
    private static void failOverAfterResetOf(String otherRow) {
        Simulation simulation = new Simulation(Setup.PLAIN.with(Setup.Replication.CONTROLLER), null);
        simulation.play(List.of(PRODUCE.with(100), CONSUME.with(80), PASS.with(55), TIDEMARK_DOWN.with(0)));
        SimulatedBroker first = Objects.requireNonNull(simulation.world.masterHost.broker);
        Objects.requireNonNull(first.plugin).events().reset(otherRow);
        simulation.play(List.of(PASS.with(55), CRASH.with(0), TIDEMARK_UP.with(0), PASS.with(50), PROMOTE.with(0)));
        simulation.play(List.of(PASS.with(30), CONSUME.with(20), PASS.with(10), CRASH.with(0)));
        simulation.play(List.of(PROMOTE.with(0), CONSUME.with(0)));
    }
}
