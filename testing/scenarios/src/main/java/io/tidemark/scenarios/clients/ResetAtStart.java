package io.tidemark.scenarios.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups are reset while their broker is down. Consumers that outlive the broker must follow the reset. Those that start later must not
 * be sent it: a Java client that gets a client-side reset during a rebalance consumes every message twice from then on.
 */
record ResetAtStart(Distribution release, boolean isServerSide) implements Scenario {
    private static final int BATCH = 10 * Traffic.QUEUES;

    /** Longer than the pause of a client that was sent a reset. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(13);

    private static final Duration SLOW_REBALANCE = Duration.ofSeconds(8);

    /** A reset that is sent this long after the load keeps its consumer paused beyond the 45 s after which a reset can count as lost. */
    private static final Duration LATE_HEARTBEAT = Duration.ofSeconds(36);

    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public String name() {
        return "reset-at-start-" + (isServerSide ? "server-side" : release.version());
    }

    @Override
    public String description() {
        return "a starting broker loads " + (isServerSide ? "server" : "client")
                + "-side resets, while some consumers run and others start";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.allow("rewound");
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker("broker", release, JavaRuntime.current());
        broker.set("useServerSideResetOffset", isServerSide);
        broker.set("tidemarkAttachTimeoutMillis", 60_000);
        broker.start();
        broker.admin().createTopic(side.topic(), Traffic.QUEUES);
        send(side, broker, 0);
        stage.nameServer().awaitMaster(side.topic(), broker);

        CountingConsumer pulling = caughtUp(side, broker, "only-pulls");
        CountingConsumer committing = caughtUp(side, broker, "only-commits-on-second-port");
        CountingConsumer waiting = caughtUp(side, broker, "starts-during-load");
        CountingConsumer slow = caughtUp(side, broker, "rebalances-slowly");
        CountingConsumer late = caughtUp(side, broker, "registers-late");
        ReconnectingPair pair = new ReconnectingPair(
                caughtUp(side, broker, "reconnects-in-turn"), caughtUp(side, broker, "reconnects-in-turn"));
        Map<String, List<CountingConsumer>> groups = Stream.of(
                        pulling, committing, waiting, slow, late, pair.early(), pair.late())
                .collect(Collectors.groupingBy(CountingConsumer::toString, TreeMap::new, Collectors.toList()));

        pulling.client.setPersistConsumerOffsetInterval(CountingConsumer.NEVER_MILLIS);
        committing.client.setVipChannelEnabled(true);
        late.withholdHeartbeats();
        late.client.setPersistConsumerOffsetInterval(200);
        for (CountingConsumer survivor : List.of(pulling, committing, late)) {
            survivor.client.start();
            broker.process()
                    .await(survivor + " has its queues", () -> survivor.queues().size() == Traffic.QUEUES);
        }
        committing.client.suspend();
        pair.start(broker);
        broker.stop();
        for (String group : groups.keySet()) {
            stage.tidemark().reset(broker, side.topic(), group, allAt(0));
        }

        startDuringLoad(side, broker, waiting);
        CompletableFuture<Void> heartbeat = CompletableFuture.runAsync(
                late::sendHeartbeat,
                CompletableFuture.delayedExecutor(LATE_HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS));
        slow.delayRebalance(SLOW_REBALANCE);
        slow.client.start();
        if (isServerSide) {
            // Only a pull delivers such a reset.
            committing.client.resume();
        }
        pair.reconnect(broker, side.topic());
        heartbeat.get();
        awaitMessages(groups.values(), BATCH);
        Thread.sleep(SETTLE_TIME.toMillis());
        send(side, broker, BATCH);
        awaitMessages(groups.values(), 2 * BATCH);
        for (Map.Entry<String, List<CountingConsumer>> group : groups.entrySet()) {
            stage.report().check(group.getKey() + " receives each message once, and Tidemark has its offsets", () -> {
                stage.tidemark().awaitOffsets(broker, side.topic(), group.getKey(), allAt(2 * BATCH));
                List<Long> received = received(group.getValue());
                Report.requireEqual("different messages", Set.copyOf(received).size(), 2 * BATCH);
                Report.requireEqual("deliveries", received.size(), 2 * BATCH);
            });
        }
        stage.report()
                .require(
                        "the broker reports no lost reset",
                        broker.log().stream().noneMatch(line -> line.contains("reset it again")));
    }

    /** Returns a consumer, not yet started, of a group that has read the first batch. */
    private static CountingConsumer caughtUp(Side side, Broker broker, String group) throws Exception {
        broker.admin().createGroup(group);
        for (Map.Entry<Integer, Long> queue : allAt(BATCH).entrySet()) {
            broker.admin().commit(side.topic(), group, queue.getKey(), queue.getValue());
        }
        side.stage().tidemark().awaitOffsets(broker, side.topic(), group, allAt(BATCH));
        return side.stage().own(new CountingConsumer(side.stage().nameServer(), side.topic(), group));
    }

    /** Starts the broker, and lets it load its offsets only when the consumer's first query waits for them. */
    private static void startDuringLoad(Side side, Broker broker, CountingConsumer consumer) throws Exception {
        side.stage().tidemark().cluster().pauseAll();
        broker.launch();
        side.stage().nameServer().awaitMaster(side.topic(), broker);
        consumer.client.start();
        broker.process().await(consumer + " rebalances", consumer::hasRebalanced);
        side.stage().tidemark().cluster().resumeAll();
        broker.awaitAttachedIfConfigured();
    }

    private static void awaitMessages(Collection<List<CountingConsumer>> groups, int messages) throws Exception {
        Trial.holdsWithin(
                DELIVERY_TIMEOUT,
                () -> groups.stream()
                        .allMatch(group -> Set.copyOf(received(group)).size() >= messages));
    }

    private static List<Long> received(List<CountingConsumer> group) {
        return group.stream().flatMap(consumer -> consumer.received().stream()).toList();
    }

    /** Returns the offsets of a group that has read so many of the topic's messages. */
    private static Map<Integer, Long> allAt(long messages) {
        return IntStream.range(0, Traffic.QUEUES)
                .boxed()
                .collect(Collectors.toMap(queueId -> queueId, queueId -> messages / Traffic.QUEUES));
    }

    private static void send(Side side, Broker broker, int firstId) throws IOException {
        for (int id = firstId; id < firstId + BATCH; id++) {
            byte[] body = Integer.toString(id).getBytes(US_ASCII);
            broker.admin().send(side.topic(), id % Traffic.QUEUES, Map.of(), body);
        }
    }
}
