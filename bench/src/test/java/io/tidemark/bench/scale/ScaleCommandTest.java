package io.tidemark.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.Row;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleCommandTest {

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    @Test
    @Tag("slow")
    void aSmallRunStoresEveryOffsetAndCleansUp() {
        System.setProperty(
                "tidemark.tree", Path.of("..").toAbsolutePath().normalize().toString());

        int exitCode = execute("--brokers=3", "--positions=210001", "--moving=1", "--warm-up=1", "--seconds=3");

        // Whether the load holds depends on the machine.
        assertThat(exitCode).as(out.toString()).isIn(0, ScaleCommand.DID_NOT_HOLD);
        assertThat(out.toString()).contains("of 2,100 offered", "for 70,001 positions", "all correct");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void rejectsAnInvalidLoadBeforeItStartsNodes() {
        assertThat(execute("--brokers=10", "--positions=9")).isEqualTo(2);
        assertThat(execute("--moving=0")).isEqualTo(2);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aCycleMovesEveryPositionOnce() {
        BrokerTable table = new BrokerTable(100);

        assertThat(table.move(100)).hasSize(7).isEqualTo(table.range(0, 100));
    }

    @Test
    void theCheckCountsStaleMissingAndRepeatedRows() {
        BrokerTable table = new BrokerTable(100);
        List<Row> listed = new ArrayList<>(table.range(0, 100));
        assertThat(table.wrongRows(listed)).isZero();

        table.move(1);
        assertThat(table.wrongRows(listed)).isEqualTo(1);
        listed.set(2, listed.get(3));
        assertThat(table.wrongRows(listed)).isEqualTo(3);
    }

    @Test
    void theLagCountsOnlyAfterTheWarmUp() {
        Measurements load = new Measurements(new ScalePlan(1, 1, 5, 10, 5, 10), 0);

        load.lagged(0, 4_000_000_000L);
        load.lagged(5_000_000_000L, 6_500_000_000L);

        assertThat(load.worstLagMillis()).isEqualTo(1_500);
    }

    private int execute(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--dir=" + directory);
        return ScaleCommand.commandLine(new PrintWriter(out, true)).execute(all.toArray(String[]::new));
    }
}
