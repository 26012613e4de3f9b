package io.tidemark.scenarios.month;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Two brokers that share each topic, and the record of their messages. The first is protected, and has replicas. One thread changes the
 * site, while no other reads it.
 */
final class Site {

    static final String FIRST = "broker-plugin";
    static final String SECOND = "broker-b";
    static final List<String> TOPICS = List.of("orders", "refunds", "legacy");
    static final int QUEUES = 2;

    /** What Tidemark is to the second broker. */
    enum Second {
        PROTECTED,
        OBSERVING,
        STOCK,
        FORGOTTEN
    }

    final Stage stage;
    final Distribution release;
    final Second second;

    private final List<Broker> members;
    private final ReplicaSet replicas;
    private final Broker other;
    private final SortedMap<Queue, List<Sent>> queues = new TreeMap<>();
    private Broker master;

    /** Starts the site, with empty topics. A second broker that is to be forgotten still has the plug-in. */
    Site(Stage stage, Distribution release, Second second, boolean isOneCluster) throws IOException {
        this.stage = stage;
        this.release = release;
        this.second = second;
        Replication replication = release == Distribution.V4_9
                ? new Replication.DLedger(release)
                : new Replication.Controller(new FreePorts().next("127.0.0.1"), false, release, Intervals.SHORT);
        stage.start(1, release == Distribution.V4_9 ? Distribution.V5_3 : release, replication.nameServerSettings());
        Side side = stage.side(BrokerKind.PLUGIN);
        members = replication.installMembers(side);
        other = (second == Second.STOCK ? stage.side(BrokerKind.STOCK) : side)
                .broker("second", SECOND, release, JavaRuntime.current());
        if (second == Second.OBSERVING) {
            other.set("tidemarkMode", "observe");
        }
        for (Broker broker : all()) {
            broker.set("brokerClusterName", isOneCluster ? "site" : "cluster-" + broker.name());
            broker.set("messageDelayLevel", "1s 1s 1s 1s 1s 1s");
            broker.set("timerWheelEnable", true);
            if (release != Distribution.V4_9) {
                // Without the optimizing compiler, each flush of the timer wheel takes a quarter of a second.
                broker.addJvmOption("-XX:TieredStopAtLevel=4");
            }
        }
        other.launch();
        replicas = new ReplicaSet(side, replication, members);
        master = replicas.awaitMaster();
        other.awaitStarted();
        other.awaitAttachedIfConfigured();
        for (String topic : TOPICS) {
            for (Broker broker : masters()) {
                broker.admin().createTopic(topic, QUEUES);
                for (int id = 0; id < QUEUES; id++) {
                    queues.put(new Queue(broker.name(), topic, id), new ArrayList<>());
                }
            }
        }
        awaitRoutes();
    }

    private List<Broker> all() {
        List<Broker> all = new ArrayList<>(members);
        all.add(other);
        return all;
    }

    List<Broker> masters() {
        return List.of(master, other);
    }

    Broker master(String name) {
        return name.equals(FIRST) ? master : other;
    }

    /** Whether a change in Tidemark can reach a broker. */
    boolean isProtected(String broker) {
        return broker.equals(FIRST) || second == Second.PROTECTED;
    }

    List<Queue> queues(List<String> topics) {
        return queues.keySet().stream()
                .filter(queue -> topics.contains(queue.topic()))
                .toList();
    }

    List<Sent> messages(Queue queue) {
        return requireNonNull(queues.get(queue));
    }

    int end(Queue queue) {
        return messages(queue).size();
    }

    void createGroup(String group) throws IOException {
        for (Broker broker : masters()) {
            broker.admin().createGroup(group);
            broker.admin().createTopic(MixAll.getRetryTopic(group), 1);
        }
    }

    private static Sent.Fate rarelyFailing(Random random, int index) {
        Sent.Fate failing = index % 2 == 0 ? Sent.Fate.FLAKY : Sent.Fate.POISON;
        return random.nextInt(40) == 0 ? failing : Sent.Fate.PLAIN;
    }

    /** Sends a day's messages. The first queues get most, and each queue gets a flaky and a poison message on the first day. */
    void send(Random random) throws IOException {
        for (Map.Entry<Queue, List<Sent>> queue : queues.entrySet()) {
            boolean isFirstDay = queue.getValue().isEmpty();
            int count = 3 + random.nextInt(3) + (queue.getKey().id() == 0 ? 6 : 0);
            for (int i = 0; i < count; i++) {
                Sent.Fate fate = isFirstDay
                        ? List.of(Sent.Fate.PLAIN, Sent.Fate.FLAKY, Sent.Fate.POISON)
                                .get(i % 3)
                        : rarelyFailing(random, i);
                String tag = isFirstDay && i == 1
                        ? "rare"
                        : isFirstDay && i < 5 ? "red" : random.nextInt(12) == 0 ? "rare" : i % 2 == 0 ? "red" : "blue";
                Sent message = new Sent(queue.getKey(), queue.getValue().size(), tag, fate);
                master(queue.getKey().broker())
                        .admin()
                        .send(
                                queue.getKey().topic(),
                                queue.getKey().id(),
                                Map.of(MessageConst.PROPERTY_TAGS, tag),
                                message.body().getBytes(US_ASCII));
                queue.getValue().add(message);
            }
        }
        for (Broker broker : masters()) {
            broker.awaitDispatched();
        }
    }

    /** Waits until a group has an offset in each queue of these topics. */
    void awaitOffsets(String group, List<String> topics) {
        for (Broker broker : masters()) {
            topics.forEach(topic -> broker.process()
                    .await(
                            group + " has offsets in " + topic,
                            () -> broker.admin().offsets(topic, group).size() == QUEUES));
        }
    }

    /** Waits until both masters list a consumer of a group, and the plug-in has had the time to report that. */
    void awaitConsumer(String group) throws InterruptedException {
        for (Broker broker : masters()) {
            broker.process()
                    .await(
                            group + " is registered",
                            () -> stage.remoting()
                                            .send(
                                                    broker.address(),
                                                    RequestCode.GET_CONSUMER_CONNECTION_LIST,
                                                    Map.of("consumerGroup", group),
                                                    null)
                                            .getCode()
                                    == ResponseCode.SUCCESS);
        }
        Thread.sleep(1_000);
    }

    /** Takes the plug-in out of the second broker. */
    void removeSecondPlugin() throws IOException, InterruptedException {
        other.stop();
        other.removePlugin();
        startSecond();
    }

    /** A stock broker that is killed repeats messages, so only a protected one is. */
    void restartSecond() throws IOException, InterruptedException {
        if (second == Second.PROTECTED) {
            other.kill();
        } else {
            other.stop();
        }
        startSecond();
    }

    private void startSecond() throws IOException {
        other.start();
        awaitRoutes();
    }

    /** Ends the first broker's master, and starts it again once another replica has taken over. */
    void failOver(boolean isKilled) throws IOException, InterruptedException {
        replicas.awaitConfigCopied(master);
        replicas.awaitReplicated(master);
        if (isKilled) {
            master.kill();
        } else {
            master.stop();
        }
        master = replicas.awaitMaster();
        replicas.startKilledMembers();
        replicas.awaitReplicated(master);
        awaitRoutes();
    }

    private void awaitRoutes() {
        TOPICS.forEach(topic -> masters().forEach(broker -> stage.nameServer().awaitMaster(topic, broker)));
    }

    /** Returns the plug-in's frames in the stack traces of the brokers' logs. */
    List<String> pluginFrames() throws IOException {
        List<String> frames = new ArrayList<>();
        for (Broker broker : all()) {
            Files.readAllLines(broker.installation().home().resolve("console.log"), ISO_8859_1).stream()
                    .filter(line -> line.strip().startsWith("at io.tidemark."))
                    // It only passes a request on to RocketMQ, whose own exceptions a stock broker logs too.
                    .filter(line -> !line.contains(".StockProcessor"))
                    .forEach(line -> frames.add(broker.name() + " " + line.strip()));
        }
        return frames;
    }
}
