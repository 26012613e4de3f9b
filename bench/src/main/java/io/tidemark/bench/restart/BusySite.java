package io.tidemark.bench.restart;

import static org.awaitility.Awaitility.await;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.wire.Rejection;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.TidemarkConnection;
import io.tidemark.broker.wire.Write;
import io.tidemark.failover.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Writes what 200 brokers with rows of 16 queues leave in a node's table and log. Not thread-safe. */
final class BusySite {
    private static final int BROKERS = 200;
    private static final int QUEUES = 16;
    private static final int MOVES_PER_WRITE = 6;
    private static final long FIRST_OFFSET = 1_000_000_000L;

    /** As long as a real broker's. */
    private static final String LINEAGE = "x".repeat(160);

    /** Concurrent writes share the node's work. */
    private static final int THREADS = 20;

    private interface Step {
        void run(Broker broker, TidemarkConnection connection) throws IOException;
    }

    private final PluginSettings settings;
    private final int rows;
    private final List<Broker> brokers =
            IntStream.range(0, BROKERS).mapToObj(Broker::new).toList();

    BusySite(ClusterNode node, int positions) {
        Properties conf = new Properties();
        conf.setProperty("tidemarkServers", node.address().toString());
        settings = Objects.requireNonNull(PluginSettings.load(conf, new Properties()));
        rows = (positions - 1) / BROKERS / QUEUES + 1;
    }

    /** Claims the brokers' names and stores their tables. */
    void attach() throws InterruptedException, ExecutionException {
        int[] queueIds = IntStream.range(0, QUEUES).toArray();
        long[] offsets = LongStream.range(FIRST_OFFSET, FIRST_OFFSET + QUEUES).toArray();
        List<Row> table = IntStream.range(0, rows)
                .mapToObj(row -> new Row(key(row), false, queueIds, offsets))
                .toList();
        forEachBroker(1, (broker, connection) -> {
            broker.token = retry(() -> {
                connection.claim(0, 0, broker.name + ":10911", 1, false);
                return connection.describeClaim().token;
            });
            broker.write(connection, table);
        });
    }

    /** Adds this many log entries, each of which moves a position in six scattered rows. */
    void write(int entries) throws InterruptedException, ExecutionException {
        forEachBroker(THREADS, (broker, connection) -> {
            for (int i = 0; i < entries / BROKERS; i++) {
                long[] offset = {FIRST_OFFSET + QUEUES + broker.sequence};
                broker.write(
                        connection,
                        broker.random
                                .ints(0, rows)
                                .distinct()
                                .limit(Math.min(rows, MOVES_PER_WRITE))
                                .mapToObj(row ->
                                        new Row(key(row), false, new int[] {broker.random.nextInt(QUEUES)}, offset))
                                .toList());
            }
        });
    }

    /** Repeats a request, which can time out while the node is cold. */
    private static <T> T retry(Callable<T> request) {
        return await().atMost(ClusterNode.PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(request, Objects::nonNull);
    }

    private static String key(int row) {
        return "order-events-" + (100_000 + row / 4) + "@billing-consumer-" + (100_000 + row);
    }

    private void forEachBroker(int threads, Step step) throws InterruptedException, ExecutionException {
        Concurrently.map(brokers, threads, broker -> {
            TidemarkConnection connection = new TidemarkConnection(settings, broker.name);
            try {
                step.run(broker, connection);
                return broker;
            } finally {
                connection.close();
            }
        });
    }

    private static final class Broker {
        final String name;
        final SplittableRandom random;
        long token;
        long sequence;

        Broker(int number) {
            name = "broker-" + number;
            random = new SplittableRandom(number);
        }

        void write(TidemarkConnection connection, List<Row> rows) throws IOException {
            long mark = System.currentTimeMillis();
            List<Rejection> rejections = retry(() -> {
                sequence++;
                return connection.write(new Write(token, sequence, token, sequence, mark, 0, LINEAGE, rows, false));
            });
            if (!rejections.isEmpty()) {
                throw new IOException(
                        name + ": " + rejections.get(0).row + " was rejected: " + rejections.get(0).reason);
            }
        }
    }
}
