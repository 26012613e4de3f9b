package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares the CPU time per message of three brokers with 100,000 positions: a stock one, a second stock one as the control, and one with
 * the plug-in. Each request goes to all three in turn, so they have the same rate and the same noise. With the default number of rounds, the
 * run ends within the ten minutes after their start, in which the plug-in checks each pull for a survivor.
 */
public record FixedRateBenchmark(int rounds, int messagesPerSecond) implements Scenario {
    private static final List<BrokerKind> KINDS = List.of(BrokerKind.STOCK, BrokerKind.CONTROL, BrokerKind.PLUGIN);
    /** Two of the broker's cycles of saves. */
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private static final int WARM_UP_ROUNDS = 6;
    private static final double CONTROL_ERROR_MAX = 0.02;

    private interface Request {
        int send(LoadedBroker broker, int queueId) throws IOException;
    }

    /** The sums over the periods of one kind of request. The CPU times are in the order of {@link #KINDS}. */
    private static final class Sums {
        final long[] cpuNanos = new long[KINDS.size()];
        long pluginThreadNanos;
        long messages;
        long nanos;
    }

    @Override
    public String name() {
        return "fixed-rate";
    }

    @Override
    public String description() {
        return "CPU time per message at a fixed rate, with a second stock broker as the control";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Map<BrokerKind, LoadedBroker> started = stage.onEach(KINDS, LoadedBroker::new);
        List<LoadedBroker> brokers = KINDS.stream()
                .map(kind -> Objects.requireNonNull(started.get(kind)))
                .toList();
        Sums sent = new Sums();
        Sums consumed = new Sums();
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            measure(brokers, LoadedBroker::sendOne, round < 0 ? new Sums() : sent);
            measure(brokers, LoadedBroker::consumeOne, round < 0 ? new Sums() : consumed);
        }
        // A plug-in that had published nothing would have cost nothing.
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker plugin = brokers.get(2).broker();
        stage.tidemark()
                .awaitOffsets(plugin, side.topic(), side.group(), plugin.admin().offsets(side.topic(), side.group()));
        report(stage.report(), "sent", sent, 1.03);
        report(stage.report(), "consumed", consumed, 1.05);
    }

    private void measure(List<LoadedBroker> brokers, Request request, Sums sums) throws Exception {
        long pauseNanos = TimeUnit.SECONDS.toNanos(Traffic.QUEUES) / messagesPerSecond;
        AtomicLongArray turns = new AtomicLongArray(Traffic.QUEUES);
        addClocks(brokers, sums, -1);
        long start = System.nanoTime();
        sums.messages += LoadedBroker.repeatUntil(start + PERIOD.toNanos(), queueId -> {
            long turn = turns.getAndIncrement(queueId);
            LockSupport.parkNanos(start + turn * pauseNanos - System.nanoTime());
            int moved = 0;
            for (int i = 0; i < brokers.size(); i++) {
                moved = request.send(brokers.get((int) ((turn + i) % brokers.size())), queueId);
            }
            return moved;
        });
        addClocks(brokers, sums, 1);
    }

    private static void addClocks(List<LoadedBroker> brokers, Sums sums, int sign) throws IOException {
        for (int i = 0; i < brokers.size(); i++) {
            long pid = brokers.get(i).broker().process().process().pid();
            sums.cpuNanos[i] += sign * CpuTime.ofProcess(pid).toNanos();
            sums.pluginThreadNanos += sign * CpuTime.ofPluginThreads(pid).toNanos();
        }
        sums.nanos += sign * System.nanoTime();
    }

    private static void report(Report report, String what, Sums sums, double target) {
        double stock = (sums.cpuNanos[0] + sums.cpuNanos[1]) / 2.0;
        double control = (double) sums.cpuNanos[1] / sums.cpuNanos[0];
        report.note(String.format(
                Locale.ROOT,
                "%.0f messages/s %s; stock takes %.1f us for each, and the plug-in's threads %.1f ms per second",
                sums.messages * 1e9 / sums.nanos,
                what,
                stock / 1e3 / sums.messages,
                sums.pluginThreadNanos * 1e3 / sums.nanos));
        report.target(
                String.format(
                        Locale.ROOT,
                        "control per %s message: %.1f %% of stock, target 98 to 102 %%",
                        what,
                        100 * control),
                Math.abs(control - 1) <= CONTROL_ERROR_MAX);
        report.target(
                String.format(
                        Locale.ROOT,
                        "plug-in per %s message: %.1f %% of both stock brokers' mean, target %.0f %%",
                        what,
                        100 * sums.cpuNanos[2] / stock,
                        100 * target),
                sums.cpuNanos[2] <= target * stock);
    }
}
