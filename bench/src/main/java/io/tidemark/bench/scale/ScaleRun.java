package io.tidemark.bench.scale;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** The phases of one run against a started cluster: import, load and verification. Not thread-safe. */
final class ScaleRun implements AutoCloseable {

    /** Brokers that import or list at once. Real brokers do not all start together either. */
    private static final int BULK_THREADS = 3;

    private static final long POLL_NANOS = SECONDS.toNanos(5);

    private interface Step {
        void run(SimulatedBroker broker) throws IOException, InterruptedException;
    }

    private final ScalePlan plan;
    private final LocalCluster cluster;
    private final PrintWriter out;
    private final List<SimulatedBroker> brokers = new ArrayList<>();

    /** A further broker, for {@link SimulatedBroker#probe}. */
    private final SimulatedBroker promoted;

    private final ExecutorService bulk = Executors.newFixedThreadPool(BULK_THREADS);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    ScaleRun(ScalePlan plan, LocalCluster cluster, PrintWriter out) {
        this.plan = plan;
        this.cluster = cluster;
        this.out = out;
        PluginSettings settings = SimulatedBroker.settingsFor(cluster);
        promoted = new SimulatedBroker(plan, settings, plan.brokers());
        for (int index = 0; index < plan.brokers(); index++) {
            brokers.add(new SimulatedBroker(plan, settings, index));
        }
    }

    ScaleResult run() throws IOException, InterruptedException, ExecutionException {
        long importStart = System.nanoTime();
        join(start(bulk, SimulatedBroker::attach));
        if (plan.overload().seconds() > 0) {
            promoted.attach();
        }
        if (plan.slaves()) {
            join(start(bulk, SimulatedBroker::attachSlave));
        }
        out.printf(
                Locale.ROOT,
                "Imported in %.1f s. Warming up for %d s, then measuring for %d s ...%n",
                (System.nanoTime() - importStart) / 1e9,
                plan.warmUpSeconds(),
                plan.seconds());

        List<Future<?>> watches = start(threads, SimulatedBroker::watch);
        Measurements load = new Measurements(plan, System.nanoTime());
        List<Future<?>> writers = start(threads, broker -> broker.load(load));
        List<Future<?>> reporters = start(threads, broker -> broker.report(load));
        if (plan.slaves()) {
            watches.addAll(start(threads, broker -> broker.follow(load)));
        }
        List<Future<?>> overload = startOverload(load);
        Future<Long> listMillis =
                threads.submit(() -> timeListing((load.measureEnd - load.measureStart) / 2 + load.measureStart));
        List<Path> files =
                cluster.nodes().stream().map(ClusterNode::consumerOffsets).toList();
        Future<Long> fileAgeMillis = threads.submit(() -> FileAges.watch(files, load));
        Future<NodeUsage> usage = threads.submit(() -> usageAt(load.measureStart));
        Future<NodeUsage> usageAtEnd = threads.submit(() -> usageAt(load.measureEnd));
        // A node's first scrape is expensive, so it belongs to the warm-up.
        new NodeMetrics(cluster.nodes()).poll();
        NodeMetrics nodes = new NodeMetrics(cluster.nodes());
        for (long at = load.measureStart; at - load.end < 0; at += POLL_NANOS) {
            NANOSECONDS.sleep(at - System.nanoTime());
            nodes.poll();
        }
        join(writers);
        join(overload);
        nodes.poll();
        join(reporters);

        out.println("Checking the stored offsets ...");
        AtomicInteger wrongRows = new AtomicInteger();
        join(start(bulk, broker -> wrongRows.addAndGet(broker.wrongRows())));
        ScaleResult result = new ScaleResult(
                plan,
                load,
                nodes,
                usageAtEnd.get().since(usage.get()),
                fileAgeMillis.get(),
                listMillis.get(),
                wrongRows.get());
        brokers.forEach(SimulatedBroker::close);
        join(watches);
        return result;
    }

    private List<Future<?>> startOverload(Measurements load) {
        return List.of(
                threads.submit(() -> {
                    promoted.probe(load);
                    return null;
                }),
                threads.submit(() -> {
                    if (plan.overload().runningPercent() < 100) {
                        Throttle.run(
                                cluster.nodes(), plan.overload().runningPercent(), load.measureEnd, load.overloadEnd);
                    }
                    return null;
                }));
    }

    private NodeUsage usageAt(long at) throws IOException, InterruptedException {
        NANOSECONDS.sleep(at - System.nanoTime());
        return NodeUsage.of(cluster.nodes());
    }

    private long timeListing(long at) throws IOException, InterruptedException {
        NANOSECONDS.sleep(at - System.nanoTime());
        long start = System.nanoTime();
        brokers.get(0).list();
        return NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private List<Future<?>> start(ExecutorService executor, Step step) {
        List<Future<?>> started = new ArrayList<>();
        for (SimulatedBroker broker : brokers) {
            started.add(executor.submit(() -> {
                step.run(broker);
                return null;
            }));
        }
        return started;
    }

    private static void join(List<Future<?>> started) throws InterruptedException, ExecutionException {
        for (Future<?> step : started) {
            step.get();
        }
    }

    @Override
    public void close() {
        brokers.forEach(SimulatedBroker::close);
        promoted.close();
        bulk.shutdownNow();
        threads.shutdownNow();
    }
}
