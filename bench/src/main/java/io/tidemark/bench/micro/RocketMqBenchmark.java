package io.tidemark.bench.micro;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** RocketMQ's own offset table, with the positions of {@link OffsetTableBenchmark} and {@link SnapshotBenchmark}. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgsAppend = "-Xmx1g")
public class RocketMqBenchmark {

    /** Positions of the table. */
    @Param("1000000")
    public int positions = 1;

    private final RocketMqOffsets offsets = new RocketMqOffsets();
    private final SplittableRandom choice = new SplittableRandom(1);
    private PositionSet set = new PositionSet(1);
    private Path directory = Path.of("");
    private long commits;

    /** Fills the table, and writes the file that is loaded. */
    @Setup
    public void fill() throws IOException {
        set = new PositionSet(positions);
        directory = BenchmarkDirectory.make("rocketmq-benchmark");
        offsets.fill(set).persist(directory);
    }

    /** Checks that the file can be loaded, because RocketMQ does not throw if it cannot write. Removes the files. */
    @TearDown
    public void remove() throws IOException {
        new RocketMqOffsets().load(directory);
        ClusterNode.deleteTree(directory);
    }

    @Benchmark
    @BenchmarkMode(Mode.Throughput)
    @OutputTimeUnit(TimeUnit.SECONDS)
    public void commit() {
        offsets.commit(set, choice.nextInt(positions), ++commits);
    }

    @Benchmark
    public void persist() {
        offsets.persist(directory);
    }

    @Benchmark
    public void load() throws IOException {
        offsets.load(directory);
    }
}
