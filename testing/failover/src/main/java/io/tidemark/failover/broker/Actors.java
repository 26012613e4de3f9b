package io.tidemark.failover.broker;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.history.broker.Action;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.load.ClientThreads;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The threads of a workload; each repeats one step with random pauses. The fault's thread owns this object. */
final class Actors {

    private final ClientThreads threads = new ClientThreads();
    private volatile boolean stopped;

    /** Starts a thread, which closes the client when it ends. */
    void start(String name, BrokerClient client, Duration pauseMax, Random seeds, Runnable step) {
        Random random = new Random(seeds.nextLong());
        threads.start(name, () -> {
            try (client) {
                while (!stopped) {
                    step.run();
                    LockSupport.parkNanos(random.nextLong(pauseMax.toNanos()));
                }
            }
        });
    }

    /** Waits until this many more actions of one kind have succeeded. */
    void awaitMore(BrokerRecorder recorder, Class<? extends Action> kind, int more) {
        long enough = recorder.successes(kind) + more;
        awaitThat(
                "%d more of %s on %s".formatted(more, kind.getSimpleName(), recorder.broker()),
                () -> recorder.successes(kind) >= enough);
    }

    /** Waits for a condition; throws at once if a thread has failed. */
    void awaitThat(String what, BooleanSupplier condition) {
        await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> threads.hasFailed() || condition.getAsBoolean());
        if (threads.hasFailed()) {
            stop();
        }
    }

    /** Waits for the current steps to end, and throws if a thread has failed. */
    void stop() {
        stopped = true;
        threads.join();
    }

    /** Reads a broker's positions and its claim through each node. */
    static void readThroughEachNode(BrokerRecorder recorder, List<ClusterNode> nodes, Random random) {
        for (ClusterNode node : nodes) {
            try (BrokerClient client = new BrokerClient("last-reader", recorder, List.of(node), random)) {
                BrokerClient.patiently("a listing through " + node, client::list);
                BrokerClient.patiently("a description through " + node, client::describe);
            }
        }
    }
}
