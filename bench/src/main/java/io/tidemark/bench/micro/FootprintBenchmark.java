package io.tidemark.bench.micro;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * What a table takes of the heap: {@code bytesPerPosition}, keys included, in rows of eight queues. The time is that of
 * building it, with two full garbage collections.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 5)
@Fork(value = 1, jvmArgsAppend = "-Xmx3g")
public class FootprintBenchmark {

    /** Positions of the table. */
    @Param({"1000000", "10000000"})
    public int positions = 1;

    /** Results other than the time. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Footprint {
        /** Bytes of the heap, with the keys. */
        public double bytesPerPosition;
    }

    @Benchmark
    public void build(Footprint footprint, BenchmarkParams run) {
        footprint.bytesPerPosition = EventCounters.share(bytesPerPosition(positions), run);
    }

    @Benchmark
    public void buildInRocketMq(Footprint footprint, BenchmarkParams run) {
        double bytes = retainedBytes(() -> new RocketMqOffsets().fill(new PositionSet(positions)));
        footprint.bytesPerPosition = EventCounters.share(bytes / positions, run);
    }

    /** Builds a table, and returns by how many bytes per position the heap grows. */
    private static double bytesPerPosition(int positions) {
        return retainedBytes(() -> new PositionSet(positions).table()) / positions;
    }

    private static double retainedBytes(Supplier<Object> build) {
        long before = usedBytes();
        Object table = build.get();
        try {
            return (double) (usedBytes() - before);
        } finally {
            Reference.reachabilityFence(table);
        }
    }

    /** After a collection, so that only what is reachable counts. */
    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
