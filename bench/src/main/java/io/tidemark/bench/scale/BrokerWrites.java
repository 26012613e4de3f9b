package io.tidemark.bench.scale;

import io.tidemark.bench.peer.ClosedLoop;
import io.tidemark.bench.peer.Speed;
import io.tidemark.bench.peer.Work;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.failover.cluster.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The broker plug-in's workload in {@code scripts/peers}: simulated brokers that write without a pause. */
public final class BrokerWrites {

    /** One in this many positions moves with each write. */
    private static final int POSITIONS_PER_MOVE = 16;

    private BrokerWrites() {}

    /**
     * Runs one broker per connection of the workload, and then checks the stored offsets.
     *
     * @return the throughput in positions, and the latency of a write
     */
    public static Speed measure(LocalCluster cluster, Work work, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        int positions = work.connections() * work.inFlight() * POSITIONS_PER_MOVE;
        PluginSettings settings = SimulatedBroker.settingsFor(cluster);
        List<SimulatedBroker> brokers = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(work.connections());
        try {
            ScalePlan plan = new ScalePlan(work.connections(), positions, 100, 0, 0, 1, 0);
            for (int index = 0; index < work.connections(); index++) {
                brokers.add(new SimulatedBroker(plan, settings, index));
                brokers.get(index).attach();
            }
            Speed writes = ClosedLoop.run(
                    brokers.size(),
                    warmUp,
                    counted,
                    slot -> CompletableFuture.runAsync(() -> write(brokers.get(slot), work.inFlight()), threads));
            for (SimulatedBroker broker : brokers) {
                int wrong = broker.wrongRows();
                if (wrong > 0) {
                    throw new IOException(wrong + " stored rows differ from a broker's acknowledged writes");
                }
            }
            return new Speed(writes.perSecond() * work.inFlight(), writes.p50Millis(), writes.p99Millis());
        } finally {
            brokers.forEach(SimulatedBroker::close);
            threads.shutdownNow();
        }
    }

    private static void write(SimulatedBroker broker, int positions) {
        try {
            broker.writeMoves(positions);
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }
}
