package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Two brokers whose master a controller elects. A change of master ends as soon as clients can find the new master, and
 * does not wait for its plug-in. Owned by one thread.
 */
public final class ElectedPair {

    /** The longest time that a slave waits for its master's topics: 3 s on RocketMQ 5.3.3, and 30 s on 5.5.1. */
    public static final Duration TOPICS_TIMEOUT_MAX = Duration.ofSeconds(30);

    private final Trial trial;
    private final Stage stage;
    private final String controllerAddress;
    private final Broker first;
    private final Broker second;
    private final Link heartbeats;
    private final Link replication;
    private Broker master;
    private Instant copied = Instant.EPOCH;

    /** Installs both brokers without starting them. */
    public ElectedPair(Trial trial, Replication.Controller controller) throws IOException {
        this.trial = trial;
        stage = trial.side().stage();
        controllerAddress = Installation.HOST + ":" + controller.port();
        List<Broker> members = controller.installMembers(trial.side());
        first = members.get(0);
        second = members.get(1);
        master = first;
        heartbeats = stage.own(new Link(controller.port()));
        first.set("controllerAddr", heartbeats.address());
        replication = stage.own(new Link(first.replicationPort()));
    }

    /** Returns the broker that begins as master. */
    public Broker first() {
        return first;
    }

    public Broker second() {
        return second;
    }

    public Broker master() {
        return master;
    }

    public Broker slave() {
        return master.equals(first) ? second : first;
    }

    /** Returns the link that carries the first broker's heartbeats to the controller. */
    public Link heartbeats() {
        return heartbeats;
    }

    /** Returns the link that carries the first broker's log to the second, until the first restarts. */
    public Link replication() {
        return replication;
    }

    /** Keeps the controller from holding the election of {@link #electDuringNextCopy} itself. Call it before the brokers start. */
    public void toleratePause() {
        for (Broker member : List.of(first, second)) {
            member.set(
                    "controllerHeartBeatTimeoutMills",
                    TOPICS_TIMEOUT_MAX.multipliedBy(2).toMillis());
        }
    }

    /** Starts both, sends messages, and consumes some of them. */
    public void begin(long consumed) throws IOException {
        beginAlone(consumed);
        startSlave();
    }

    /** As {@link #begin}, without the slave. */
    public void beginAlone(long consumed) throws IOException {
        first.start();
        first.process().await(first + " is master", () -> isMaster(first));
        trial.fill(first, Trial.MESSAGES, consumed);
        first.admin().advertiseReplicationPort(replication.port());
    }

    /** Starts the slave, and waits until it can be elected. */
    public void startSlave() throws IOException {
        slave().launch();
        slave().awaitStarted();
        trial.side().createTopicAndGroup(slave());
        awaitInSync();
    }

    /** Waits until the slave can be elected, and has the log that the master has now. */
    public void awaitInSync() throws IOException {
        slave().awaitLogOf(master);
        slave().process().await(slave() + " can be elected", this::isSlaveElectable);
    }

    public boolean isSlaveElectable() throws IOException {
        return stage.remoting()
                        .callForJson(
                                controllerAddress,
                                RequestCode.CONTROLLER_GET_REPLICA_INFO,
                                Map.of("brokerName", first.name()))
                        .path("syncStateSet")
                        .size()
                == 2;
    }

    /** Waits until the slave next copies its master's offsets. RocketMQ then leaves them as they are for 12 s. */
    public void awaitOffsetCopy() {
        ReplicaSet.awaitOffsetSync(slave(), Replication.Controller.SYNC_INTERVAL);
        copied = Instant.now();
    }

    /** Kills the master, and returns the new one. */
    public Broker failOver() {
        master.kill();
        return awaitPromotion();
    }

    /** Makes the slave master, as {@code mqadmin electMaster} does, and returns it. */
    public Broker elect() throws IOException {
        // The controller numbers the brokers in the order of their first starts.
        int brokerId = slave().equals(first) ? 1 : 2;
        stage.remoting()
                .call(
                        controllerAddress,
                        RequestCode.CONTROLLER_ELECT_MASTER,
                        Map.of(
                                "clusterName",
                                "cluster-" + first.name(),
                                "brokerName",
                                first.name(),
                                "brokerId",
                                brokerId,
                                "designateElect",
                                true));
        return awaitPromotion();
    }

    /**
     * Pauses the master, so that the copy after {@link #awaitOffsetCopy} brings no topics, and its offsets arrive after an election. A slave
     * asks for the topics and then for the offsets, for which it waits 3 s. Needs {@link #toleratePause}. Returns the new master, once the
     * old one has rejoined.
     */
    public Broker electDuringNextCopy() throws Exception {
        Broker old = master;
        Broker next = slave();
        Instant pause = copied.plus(Replication.Controller.SYNC_INTERVAL).minusSeconds(2);
        Thread.sleep(Math.max(0, Duration.between(Instant.now(), pause).toMillis()));
        Signals.send("STOP", old.process().process());
        int lines = next.log().size();
        next.process()
                .await(
                        next + " stops waiting for the topics",
                        () -> next.log().stream()
                                .skip(lines)
                                .anyMatch(line -> line.contains("SyncTopicConfig Exception")));
        long copies = ReplicaSet.offsetSyncs(next);
        elect().awaitAttachedIfConfigured();
        Signals.send("CONT", old.process().process());
        trial.sendUnrelated(next);
        rejoin();
        trial.report()
                .fault(
                        trial.side().name() + ": the old master's table arrives after the election",
                        ReplicaSet.offsetSyncs(next) > copies);
        return next;
    }

    /** Waits until the previous master, which still runs, is in sync as the slave. */
    public void rejoin() throws IOException {
        slave().process()
                .await(
                        slave() + " is a slave",
                        () -> !stage.remoting()
                                .callForJson(slave().address(), RequestCode.GET_BROKER_HA_STATUS, Map.of())
                                .path("master")
                                .asBoolean());
        master.admin().register();
        slave().admin().register();
        awaitInSync();
    }

    /** Returns whether the name server lists the slave as master. */
    public boolean isSlavePromoted() throws IOException {
        return isMaster(slave());
    }

    private boolean isMaster(Broker broker) throws IOException {
        return stage.nameServer().masterAddress(broker.name()).equals(broker.address());
    }

    /** Waits until the slave is master, and returns it. */
    public Broker awaitPromotion() {
        slave().process().await(slave() + " is master", this::isSlavePromoted);
        master = slave();
        return master;
    }
}
