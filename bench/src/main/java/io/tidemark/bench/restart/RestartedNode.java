package io.tidemark.bench.restart;

import static org.awaitility.Awaitility.await;

import io.tidemark.bench.peer.FramesLoad;
import io.tidemark.bench.peer.Work;
import io.tidemark.bench.scale.NodeUsage;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.failover.cluster.ScriptLauncher;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** A one-node cluster of one build, which starts again and again from the files of one kill. Not thread-safe. */
final class RestartedNode implements AutoCloseable {
    private static final String SNAPSHOT_INTERVAL = "flushConsumerOffsetInterval";
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int QUEUES = 8;
    private static final int BATCH = 1_000;

    /** A batch, because a starting node delays the rejection of a single commit. */
    private static final List<Position> PROBE = List.of(position(0), position(1));

    /** The time from the launch of {@code scripts/server} to the first acknowledged commit. */
    record Start(double cpuSeconds, double wallSeconds) {}

    private final RestartCase stored;
    private final LocalCluster cluster;
    private final ClusterNode node;
    private final Path killed;
    private long positions;

    RestartedNode(Path tree, Path directory, RestartCase stored) {
        this.stored = stored;
        cluster = new LocalCluster(directory, List.of("127.0.0.1"), new ScriptLauncher(tree, stored.heap, List.of()));
        node = cluster.nodes().get(0);
        killed = directory.resolve("killed");
    }

    /** Stores the case's data, kills the node and keeps its files. Returns the number of positions. */
    long prepare() throws IOException, TidemarkException, InterruptedException, ExecutionException {
        node.set(SNAPSHOT_INTERVAL, "3600000");
        node.set("sync", "false");
        node.environment("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1"); // cheaper for a process that lives for seconds
        cluster.form();
        BusySite site = new BusySite(node, stored.positions);
        if (stored.replayedEntries > 0) {
            site.attach();
        } else {
            fill();
        }
        // The second snapshot drops the import from the log, and the restart drops it from RocksDB's write-ahead log.
        snapshot();
        snapshot();
        node.stop();
        cluster.start();
        site.write(stored.replayedEntries);
        long snapshotIndex = snapshot();
        site.write(stored.replayedEntries);
        commit();
        positions = node.awaitStatus().positions();
        node.kill();
        if (node.raftSnapshotIndex() != snapshotIndex) {
            throw new IOException("the node's hourly snapshot has shortened its log; run the benchmark again");
        }
        Files.move(node.data(), killed);
        node.set(SNAPSHOT_INTERVAL, "5000");
        node.set("sync", "true");
        node.environment("JDK_JAVA_OPTIONS", "");
        return positions;
    }

    private void fill() {
        try (TidemarkClient client = cluster.client()) {
            for (int from = 0; from < stored.positions; from += BATCH) {
                List<Position> batch = IntStream.range(from, from + BATCH)
                        .mapToObj(RestartedNode::position)
                        .toList();
                retry(() -> client.commitAll(batch));
            }
        }
    }

    private static Position position(int number) {
        int row = number / QUEUES;
        PositionKey key = PositionKey.of("", "order-events-" + row / 4, "billing-consumer-" + row, number % QUEUES);
        return new Position(key, 1_000_000_000L + number);
    }

    private long snapshot() throws TidemarkException {
        commit();
        try (TidemarkClient client = cluster.client()) {
            retry(() -> client.writeSnapshot(node.address(), ClusterNode.PATIENCE));
        }
        return node.raftSnapshotIndex();
    }

    /** Kills the node if it runs, and restores the files of the first kill. They are then in the page cache. */
    void restore() throws IOException {
        node.end();
        node.wipe();
        try (Stream<Path> files = Files.walk(killed)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, node.data().resolve(killed.relativize(file)));
                // Otherwise the node's first fsync would wait for the copy.
                try (FileChannel channel = FileChannel.open(copy)) {
                    channel.force(true);
                }
            }
        }
    }

    Start start() throws TidemarkException {
        long begunNanos = System.nanoTime();
        node.start();
        // Rejecting requests meanwhile would cost the slower build more CPU time.
        polling().until(() -> node.output().contains(" is open"));
        commit();
        double wallSeconds = (System.nanoTime() - begunNanos) / 1e9;
        Duration cpu = ProcessHandle.of(node.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
        return new Start(cpu.toNanos() / 1e9, wallSeconds);
    }

    void requireAllPositions() throws IOException {
        long found = node.awaitStatus().positions();
        if (found != positions) {
            throw new IOException(node.directory() + " has positions=" + found + ", expected " + positions);
        }
    }

    /** Loads the running node with single commits, and returns its CPU time per commit, in microseconds. */
    double load(Duration duration) throws IOException, InterruptedException {
        NodeUsage before = NodeUsage.of(cluster.nodes());
        FramesLoad.measure(node.address(), node.directory(), new Work(8, 64), Duration.ZERO, duration);
        return NodeUsage.of(cluster.nodes()).since(before).cpuMicrosPerPosition();
    }

    private void commit() throws TidemarkException {
        try (TidemarkConnection connection = TidemarkConnection.open(node.address(), ClusterNode.PATIENCE)) {
            retry(() -> connection.commit(PROBE));
        }
    }

    private void retry(Callable<Long> request) {
        polling().ignoreExceptionsInstanceOf(TidemarkException.class).until(request, revision -> revision > 0);
    }

    private ConditionFactory polling() {
        return await(node.directory() + " serves")
                .atMost(ClusterNode.PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .failFast(() -> !node.isRunning());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
