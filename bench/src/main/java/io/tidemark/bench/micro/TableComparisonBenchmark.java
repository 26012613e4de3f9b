package io.tidemark.bench.micro;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.wire.Row;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The plug-in's comparison of a broker's whole table, in RocketMQ's own maps, with its {@link TableCopy}. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgsAppend = "-Xmx1g")
public class TableComparisonBenchmark {

    /** Positions of the broker. */
    @Param("100000")
    public int positions = 1;

    /** Commits to random positions between two comparisons. */
    @Param({"0", "5000"})
    public int commits;

    private final RocketMqOffsets offsets = new RocketMqOffsets();
    private final SplittableRandom choice = new SplittableRandom(1);
    private PositionSet set = new PositionSet(1);
    private TableCopy copy = copyOf(offsets);
    private long round;

    /** Fills the table and its copy. */
    @Setup
    public void fill() {
        set = new PositionSet(positions);
        copy = copyOf(offsets.fill(set));
    }

    /** Moves positions, outside the measured time. */
    @Setup(Level.Invocation)
    public void consume() {
        round++;
        for (int i = 0; i < commits; i++) {
            offsets.commit(set, choice.nextInt(positions), round);
        }
    }

    @Benchmark
    public Map<String, Row> takeChanges() {
        Map<String, Row> changes = copy.takeChanges();
        if (changes.isEmpty() != (commits == 0)) {
            throw new IllegalStateException("commits=" + commits + " changed rows=" + changes.size());
        }
        return changes;
    }

    /** Copies the table through a read-only view. The plug-in's own adapter needs a running broker. */
    private static TableCopy copyOf(RocketMqOffsets offsets) {
        Class<?>[] types = {BrokerOffsets.class};
        Object view = Proxy.newProxyInstance(BrokerOffsets.class.getClassLoader(), types, (self, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(self, method, arguments);
            } else if (!method.getName().equals("rows")) {
                throw new UnsupportedOperationException("a comparison called " + method);
            }
            return offsets.rows();
        });
        return TableCopy.of((BrokerOffsets) view);
    }
}
