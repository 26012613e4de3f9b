package io.tidemark.bench.micro;

import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * What a broker's write costs each node's state machine, per moved position: decoding the log entry, and applying it to a
 * large table. The brokers write in turn, and move random positions.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgsAppend = "-Xmx1g")
@OperationsPerInvocation(BrokerWriteBenchmark.INVOCATION_MOVES)
public class BrokerWriteBenchmark {

    /** Enough for an invocation to take far longer than JMH needs to time it. */
    static final int INVOCATION_MOVES = 6 * 1_024;

    private static final int BROKER_POSITIONS = 5_000;

    /** As long as a real broker's. */
    private static final String LINEAGE = "x".repeat(160);

    /** Positions of the table, rounded up to whole brokers of {@value #BROKER_POSITIONS}. */
    @Param("1000000")
    public int positions = 1;

    /** Positions of a write; a divisor of {@value #INVOCATION_MOVES}. */
    @Param({"6", "1024"})
    public int moves = 1;

    private final PositionSet set = new PositionSet(BROKER_POSITIONS);
    private final OffsetTable table = new OffsetTable();
    private final SplittableRandom choice = new SplittableRandom(1);
    private final List<byte[]> entries = new ArrayList<>();
    private List<Claim> claims = List.of();
    private long index;
    private long sequence;

    /** Claims the brokers' names and imports their tables. */
    @Setup
    public void attach() {
        if (moves < 1 || moves > BROKER_POSITIONS || INVOCATION_MOVES % moves != 0) {
            throw new IllegalArgumentException(
                    "moves=" + moves + ", expected a divisor of " + INVOCATION_MOVES + " up to " + BROKER_POSITIONS);
        }
        for (int broker = 0; broker * BROKER_POSITIONS < positions; broker++) {
            apply(new ClaimBroker(PositionSet.TIME_MILLIS, "broker-" + broker, 0, new Claimant(0, "master", 1, false)));
        }
        claims = table.claims();
        BitSet all = new BitSet();
        all.set(0, BROKER_POSITIONS);
        for (int broker = 0; broker < claims.size(); broker++) {
            apply(nextWrite(all));
        }
    }

    /** Encodes new entries, outside the measured time. The table would reject a repeated write. */
    @Setup(Level.Invocation)
    public void encode() {
        entries.clear();
        while (entries.size() * moves < INVOCATION_MOVES) {
            BitSet moved = new BitSet(BROKER_POSITIONS);
            for (int missing = moves; missing > 0; missing = moves - moved.cardinality()) {
                choice.ints(missing, 0, BROKER_POSITIONS).forEach(moved::set);
            }
            entries.add(CommandCodec.encode(nextWrite(moved)));
        }
    }

    @Benchmark
    public void decode(Blackhole sink) throws CommandFormatException {
        for (byte[] entry : entries) {
            sink.consume(CommandCodec.decode(entry));
        }
    }

    @Benchmark
    public void decodeAndApply() throws CommandFormatException {
        long before = table.changes();
        for (byte[] entry : entries) {
            apply(CommandCodec.decode(entry));
        }
        long changes = table.changes() - before;
        if (changes < INVOCATION_MOVES) {
            throw new IllegalStateException("changes=" + changes + ", expected at least " + INVOCATION_MOVES);
        }
    }

    private void apply(Command command) {
        table.apply(++index, 1, command.timeMillis(), command::applyTo);
    }

    private Command nextWrite(BitSet moved) {
        sequence++;
        Claim claim = claims.get((int) (sequence % claims.size()));
        BrokerRows.Builder rows = new BrokerRows.Builder(claim.broker());
        String row = "";
        for (int position = moved.nextSetBit(0); position >= 0; position = moved.nextSetBit(position + 1)) {
            if (!set.row(position).equals(row)) {
                row = set.row(position);
                rows.row(row, false);
            }
            rows.put(set.queueId(position), set.offset(position) + sequence);
        }
        long timeMillis = PositionSet.TIME_MILLIS + sequence;
        return new WriteBrokerOffsets(
                timeMillis,
                new BrokerWrite(
                        claim.token(), sequence, claim.token(), sequence, timeMillis, 0, rows.build(), LINEAGE, false));
    }
}
