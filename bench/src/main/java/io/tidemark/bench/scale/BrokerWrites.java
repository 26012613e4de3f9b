package io.tidemark.bench.scale;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The broker plug-in's workload in {@code scripts/dev/peers}: simulated brokers that write without a pause. */
public final class BrokerWrites implements AutoCloseable {

    /** One in this many positions moves with each write. */
    private static final int POSITIONS_PER_MOVE = 16;

    private final List<SimulatedBroker> brokers = new ArrayList<>();
    private final int movesPerWrite;
    private final ExecutorService threads;

    /** Creates the brokers without connecting them. */
    public BrokerWrites(LocalCluster cluster, int count, int movesPerWrite) {
        this.movesPerWrite = movesPerWrite;
        PluginSettings settings = SimulatedBroker.settingsFor(cluster);
        ScalePlan plan = new ScalePlan(
                count, count * movesPerWrite * POSITIONS_PER_MOVE, 100, 0, 0, 1, ScalePlan.Overload.NONE, false);
        for (int index = 0; index < count; index++) {
            brokers.add(new SimulatedBroker(plan, settings, index));
        }
        threads = Executors.newFixedThreadPool(count);
    }

    /** Claims the brokers' names and imports their tables. */
    public void attach() throws IOException, InterruptedException {
        for (SimulatedBroker broker : brokers) {
            broker.attach();
        }
    }

    /** Starts a write of the broker with this index, which must have no write in flight. */
    public CompletableFuture<?> write(int index) {
        return CompletableFuture.runAsync(() -> writeMoves(brokers.get(index)), threads);
    }

    private void writeMoves(SimulatedBroker broker) {
        try {
            broker.writeMoves(movesPerWrite);
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    /** Checks that the stored offsets are those of the acknowledged writes. */
    public void verify() throws IOException, InterruptedException {
        for (SimulatedBroker broker : brokers) {
            int wrong = broker.wrongRows();
            if (wrong > 0) {
                throw new IOException(wrong + " stored rows differ from a broker's acknowledged writes");
            }
        }
    }

    @Override
    public void close() {
        brokers.forEach(SimulatedBroker::close);
        threads.shutdownNow();
    }
}
