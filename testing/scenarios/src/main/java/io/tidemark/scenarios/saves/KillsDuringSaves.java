package io.tidemark.scenarios.saves;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A broker saves its offsets without a pause and acknowledges commits, and is killed at random moments. */
record KillsDuringSaves(Distribution release) implements Scenario {

    private static final int KILLS = 50;
    private static final int TRAFFIC_MILLIS_MAX = 300;

    @Override
    public String name() {
        return "saves-" + release.version();
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + " saves its offsets without a pause, and is killed " + KILLS
                + " times";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        // No consumer asks before the broker is attached.
        stage.allow(PluginWarning.TIMED_OUT_LOAD);
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker(
                "broker", release, release == Distribution.V4_9 ? JavaRuntime.find(8) : JavaRuntime.current());
        broker.installation()
                .compile(getClass(), "SavingBroker", broker.installation().conf());
        broker.runInside("com.example.SavingBroker", "-c");
        broker.start();
        side.createTopicAndGroup(broker);
        long acknowledged = advance(side, broker, 0);
        List<String> lost = new ArrayList<>();
        List<String> distrusted = new ArrayList<>();
        for (int kill = 0; kill < KILLS; kill++) {
            acknowledged = commitUntilKilled(side, broker, acknowledged);
            broker.start();
            long served =
                    broker.admin().queryOffset(side.topic(), side.group(), 0).orElse(0L);
            if (served < acknowledged) {
                lost.add(acknowledged + " became " + served);
            }
            // The plug-in raises no notice if the file happens to have every commit.
            broker.log().stream()
                    .filter(line -> line.matches(".*tidemark: attached .* table=(REPLACED|DIVERGED|LOST) .*"))
                    .forEach(distrusted::add);
        }
        stage.report().require(KILLS + " kills and " + acknowledged + " commits; lost: " + lost, lost.isEmpty());
        stage.report().require("starts that did not recognize the broker's file: " + distrusted, distrusted.isEmpty());
    }

    /** Returns the last offset that the broker has acknowledged. */
    private static long commitUntilKilled(Side side, Broker broker, long first) throws IOException {
        long acknowledged = advance(side, broker, first);
        AtomicBoolean killing = new AtomicBoolean();
        CompletableFuture<Void> killed = CompletableFuture.runAsync(
                () -> {
                    killing.set(true);
                    broker.kill();
                },
                CompletableFuture.delayedExecutor(
                        ThreadLocalRandom.current().nextInt(TRAFFIC_MILLIS_MAX), TimeUnit.MILLISECONDS));
        try {
            while (!killing.get()) {
                acknowledged = advance(side, broker, acknowledged);
            }
        } catch (IOException e) {
            if (!killing.get()) {
                throw e;
            }
        } finally {
            killed.join();
        }
        return acknowledged;
    }

    /** Sends a message, and commits the next offset synchronously. */
    private static long advance(Side side, Broker broker, long offset) throws IOException {
        broker.admin().send(side.topic(), 0, Map.of(), new byte[1]);
        broker.admin().commit(side.topic(), side.group(), 0, offset + 1);
        return offset + 1;
    }
}
