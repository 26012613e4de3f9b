package io.tidemark.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.Row;
import io.tidemark.core.protocol.lag.QueueReportBody;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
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
        assertThat(out.toString()).contains("of 2,100 offered", "for 70,001 positions", "all correct", "oldest file");
        assertThat(out.toString()).containsPattern("failed attempts +none");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void slavesHaveEveryOffsetAfterAThrottledOverload() {
        System.setProperty(
                "tidemark.tree", Path.of("..").toAbsolutePath().normalize().toString());

        int exitCode = execute(
                "--brokers=60",
                "--positions=6000",
                "--warm-up=3",
                "--seconds=1",
                "--slaves",
                "--overload=3",
                "--throttle=50");

        assertThat(exitCode).as(out.toString()).isIn(0, ScaleCommand.DID_NOT_HOLD);
        assertThat(out.toString()).contains("all correct", "of the peak");
    }

    @Test
    void rejectsAnInvalidLoadBeforeItStartsNodes() {
        assertThat(execute("--brokers=10", "--positions=9")).isEqualTo(2);
        assertThat(execute("--moving=0")).isEqualTo(2);
        assertThat(execute("--throttle=0")).isEqualTo(2);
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
        Measurements load = new Measurements(new ScalePlan(1, 1, 5, 10, 5, 10, ScalePlan.Overload.NONE, false), 0);

        load.lagged(0, 4_000_000_000L);
        load.lagged(5_000_000_000L, 6_500_000_000L);

        assertThat(load.worstLagMillis()).isEqualTo(1_500);
    }

    @Test
    void overloadDoublesTheLoadAndIsMeasuredSeparately() {
        long second = 1_000_000_000L;
        Measurements load =
                new Measurements(new ScalePlan(1, 1, 5, 10, 30, 10, new ScalePlan.Overload(4, 2, 100), false), 0);

        assertThat(LongStream.of(10, 20, 40, 42, 44, 50).map(time -> load.loadNanos(time * second) / second))
                .containsExactly(1L, 2L, 22L, 26L, 30L, 36L);
        assertThat(LongStream.of(1, 2, 22, 26, 30, 36).map(moved -> load.timeOf(moved * second) / second))
                .containsExactly(10L, 20L, 40L, 42L, 44L, 50L);

        load.acknowledged(7, 41 * second, 42 * second);
        load.lagged(43 * second, 47 * second);
        load.lagged(50 * second, 50 * second + 1);
        assertThat(List.of(load.positions(), load.worstLagMillis())).containsOnly(0L);
        OverloadResult overload = load.overload(100).orElseThrow();
        assertThat(overload.positionsPerSecond()).isEqualTo(7 / 4.0);
        assertThat(overload.recoveryMillis()).isEqualTo(3_000);
        assertThat(overload.shortfalls()).isEmpty();
    }

    @Test
    void aCollapseMissesEachTarget() {
        long second = 1_000_000_000L;
        Measurements load =
                new Measurements(new ScalePlan(1, 1, 5, 10, 0, 10, new ScalePlan.Overload(20, 4, 50), false), 0);
        load.acknowledged(1_000, 10 * second, 11 * second);
        load.progressed(11 * second, 41 * second);
        load.lagged(11 * second, 41 * second);
        load.probed(11 * second, 0);

        assertThat(load.overload(100).orElseThrow().shortfalls()).hasSize(4);
        assertThat(load.timeOf(load.loadNanos(20 * second))).isEqualTo(20 * second);
        assertThat(load.loadNanos(20 * second)).isEqualTo(50 * second);
    }

    @Test
    void aFileThatIsNeverReplacedKeepsGettingOlder() {
        FileAges ages = new FileAges();
        ages.observe(directory, FileTime.fromMillis(1), 0, false);
        ages.observe(directory, FileTime.fromMillis(2), 20_000_000_000L, false);
        ages.observe(directory, FileTime.fromMillis(3), 25_000_000_000L, true);
        assertThat(ages.longestMillis()).isEqualTo(5_000);

        ages.observe(directory, FileTime.fromMillis(3), 32_000_000_000L, true);
        assertThat(ages.longestMillis()).isEqualTo(7_000);
    }

    @Test
    void pluginPauseGrowsWithThePositionsUpToALimit() {
        assertThat(ScalePlan.pluginPauseMillis(200, 1_000_000, 5)).isEqualTo(25);
        assertThat(ScalePlan.pluginPauseMillis(200, 4_000_000, 5)).isEqualTo(62);
        assertThat(ScalePlan.pluginPauseMillis(200, 10_000_000, 0.25)).isEqualTo(62);
    }

    @Test
    void aReportHasEveryQueueAndOneLaggingTopicInTwenty() {
        QueueReportBody report =
                QueueReportBody.decode(new BrokerTable(40 * 4 * 16).report().encode());

        assertThat(report.topics())
                .hasSize(40)
                .allSatisfy((topic, queues) -> assertThat(queues).hasSize(16));
        assertThat(report.rows()).hasSize(8);
    }

    private int execute(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--dir=" + directory);
        return ScaleCommand.commandLine(new PrintWriter(out, true)).execute(all.toArray(String[]::new));
    }
}
