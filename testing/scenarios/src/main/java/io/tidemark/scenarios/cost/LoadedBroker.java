package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdlePositions;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** A broker with 100,000 idle positions, and the load that the benchmark puts on it. Owned by one thread. */
final class LoadedBroker {

    private static final int MESSAGE_BYTES = 128;

    /** One request for a queue. Returns the number of messages that it moved; 0 ends the queue's period. */
    interface Request {
        int send(int queueId) throws IOException;
    }

    private final Side side;
    private final Broker broker;
    private final AtomicLongArray consumed = new AtomicLongArray(Traffic.QUEUES);
    private @Nullable Broker slave;

    /** Installs and starts the broker. */
    LoadedBroker(Side side) throws IOException, InterruptedException {
        this.side = side;
        broker = install(side, "broker");
        IdlePositions.startWith(side, broker);
    }

    private static Broker install(Side side, String instance) throws IOException {
        Broker broker = side.broker(instance, Distribution.V5_5, JavaRuntime.current());
        List.of("-Xms1g", "-Xmx1g", "-XX:TieredStopAtLevel=4").forEach(broker::addJvmOption);
        broker.set("mappedFileSizeCommitLog", 256 << 20);
        broker.set("mappedFileSizeConsumeQueue", 6_000_000);
        broker.unset("transactionMetricFlushInterval");
        return broker;
    }

    /** Starts an asynchronous slave, and waits until it has the log. */
    Broker addSlave() throws IOException {
        Broker added = install(side, "slave");
        added.set("brokerId", 1);
        added.set("brokerRole", "SLAVE");
        added.launch();
        added.awaitStarted();
        added.awaitLogOf(broker);
        slave = added;
        return added;
    }

    void killSlave() {
        if (slave != null) {
            slave.kill();
            slave = null;
        }
    }

    Broker broker() {
        return broker;
    }

    /** Sends to each queue from one thread, as fast as the broker acknowledges. */
    Sample send(Duration period) throws IOException, InterruptedException, ExecutionException {
        return measure(period, this::sendOne);
    }

    int sendOne(int queueId) throws IOException {
        broker.admin().send(side.topic(), queueId, Map.of(), new byte[MESSAGE_BYTES]);
        return 1;
    }

    /** Pulls one message at a time and commits with each pull, which gives the plug-in the most changes per message. */
    Sample consume(Duration period) throws IOException, InterruptedException, ExecutionException {
        return measure(period, this::consumeOne);
    }

    int consumeOne(int queueId) throws IOException {
        int count = broker.admin()
                .pull(side.topic(), side.group(), queueId, consumed.get(queueId), 1, true)
                .size();
        consumed.addAndGet(queueId, count);
        return count;
    }

    private Sample measure(Duration period, Request request)
            throws IOException, InterruptedException, ExecutionException {
        long pid = broker.process().process().pid();
        long node = side.stage().tidemark().cluster().nodes().get(0).pid();
        Duration brokerCpu = CpuTime.ofProcess(pid);
        Duration pluginCpu = CpuTime.ofPluginThreads(pid);
        Duration slavePluginCpu = slavePluginCpu();
        Duration tidemarkCpu = CpuTime.ofProcess(node);
        long start = System.nanoTime();
        long messages = repeatUntil(start + period.toNanos(), request);
        return new Sample(
                messages,
                Duration.ofNanos(System.nanoTime() - start),
                CpuTime.ofProcess(pid).minus(brokerCpu),
                CpuTime.ofPluginThreads(pid).minus(pluginCpu),
                slavePluginCpu().minus(slavePluginCpu),
                CpuTime.ofProcess(node).minus(tidemarkCpu));
    }

    private Duration slavePluginCpu() throws IOException {
        return slave == null
                ? Duration.ZERO
                : CpuTime.ofPluginThreads(slave.process().process().pid());
    }

    /** Repeats a request in one thread for each queue, and returns the number of messages. */
    static long repeatUntil(long endNanos, Request request) throws InterruptedException, ExecutionException {
        List<Callable<Long>> queues = new ArrayList<>();
        for (int i = 0; i < Traffic.QUEUES; i++) {
            int queueId = i;
            queues.add(() -> {
                long total = 0;
                int moved;
                do {
                    moved = request.send(queueId);
                    total += moved;
                } while (moved > 0 && System.nanoTime() - endNanos < 0);
                return total;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(Traffic.QUEUES);
        try {
            long messages = 0;
            for (Future<Long> queue : threads.invokeAll(queues)) {
                messages += queue.get();
            }
            return messages;
        } finally {
            threads.shutdownNow();
        }
    }
}
