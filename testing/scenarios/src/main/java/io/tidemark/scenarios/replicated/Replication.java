package io.tidemark.scenarios.replicated;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** A way to replicate a broker, with its settings. They leave the handling of offsets alone. */
public sealed interface Replication {
    /** Starts the stage with one Tidemark node. */
    default void startStage(Stage stage) throws IOException {
        stage.start(1, Distribution.V5_3, nameServerSettings());
    }

    /** Returns the settings with which a name server supports this kind of replication. */
    default Map<String, String> nameServerSettings() {
        return Map.of();
    }

    /** Installs and configures the members without starting them. */
    List<Broker> installMembers(Side side) throws IOException;

    /** Starts the installed members. */
    default void start(List<Broker> members) throws IOException {
        for (Broker member : members) {
            member.launch();
        }
        members.forEach(Broker::awaitStarted);
    }

    /** Returns whether a master keeps a set of in-sync slaves that can be queried. */
    default boolean reportsSlaves() {
        return true;
    }

    /** Two replicas, and a controller inside the name server. */
    record Controller(int port, boolean electsLaggingSlaves, Distribution release, Intervals intervals)
            implements Replication {
        /** The time between two copies of the master's offsets. A slave checks every 3 s whether 10 s have passed. */
        public static final Duration SYNC_INTERVAL = Duration.ofSeconds(12);

        /** The silence after which the controller deposes a master, with {@link Intervals#SHORT}. */
        public static final Duration SHORT_HEARTBEAT_TIMEOUT = Duration.ofSeconds(6);

        public static Controller onFreePort(boolean electsLaggingSlaves) throws IOException {
            return new Controller(new FreePorts().next(HOST), electsLaggingSlaves, Distribution.V5_3, Intervals.SHORT);
        }

        public static Controller withDefaultIntervals(Distribution release) throws IOException {
            return new Controller(new FreePorts().next(HOST), false, release, Intervals.DEFAULT);
        }

        @Override
        public Map<String, String> nameServerSettings() {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "enableControllerInNamesrv", "true",
                    "controllerDLegerGroup", "controller",
                    "controllerDLegerPeers", "n0-" + HOST + ":" + port,
                    "controllerDLegerSelfId", "n0",
                    "controllerThreadPoolNums", "4",
                    "mappedFileSize", Integer.toString(1 << 20),
                    "enableElectUncleanMaster", Boolean.toString(electsLaggingSlaves)));
            if (intervals == Intervals.SHORT) {
                settings.put("scanNotActiveBrokerInterval", "500");
                settings.put("scanInactiveMasterInterval", "1000");
            }
            return settings;
        }

        @Override
        public List<Broker> installMembers(Side side) throws IOException {
            List<Broker> members = install(side, release, intervals, 2);
            members.forEach(this::configure);
            return members;
        }

        /** Makes a broker that has not started yet a replica under this controller. */
        public void configure(Broker member) {
            member.set("enableControllerMode", true);
            member.set("controllerAddr", HOST + ":" + port);
            member.set("brokerId", -1);
            member.set("brokerRole", "SLAVE");
            if (intervals == Intervals.SHORT) {
                member.set("controllerHeartBeatTimeoutMills", SHORT_HEARTBEAT_TIMEOUT.toMillis());
                member.set("syncBrokerMetadataPeriod", 1_000);
                member.set("checkSyncStateSetPeriod", 1_000);
            }
        }

        /** Returns the address of the elected master, or an empty string if there is none. */
        public String masterAddress(Remoting remoting, String brokerName) throws IOException {
            return remoting.call(
                            HOST + ":" + port,
                            RequestCode.CONTROLLER_GET_REPLICA_INFO,
                            Map.of("brokerName", brokerName))
                    .getExtFields()
                    .getOrDefault("masterAddress", "");
        }

        /** Returns the ids of the replicas that the controller may elect. */
        public JsonNode syncStateSet(Remoting remoting, String brokerName) throws IOException {
            return remoting.callForJson(
                            HOST + ":" + port,
                            RequestCode.CONTROLLER_GET_REPLICA_INFO,
                            Map.of("brokerName", brokerName))
                    .path("syncStateSet");
        }
    }

    /** A fixed master with one asynchronous slave, which serves consumers while the master is down. */
    record MasterAndSlave(boolean slaveActsAsMaster, Distribution release, Intervals intervals) implements Replication {
        /** The time between two copies of the master's offsets. */
        public static final Duration SYNC_INTERVAL = Duration.ofSeconds(60);

        public MasterAndSlave(boolean slaveActsAsMaster) {
            this(slaveActsAsMaster, Distribution.V5_3, Intervals.SHORT);
        }

        /** Configures a stopped slave as master, as an operator does after the loss of the master. */
        public static void promote(Broker slave) {
            slave.set("brokerId", 0);
            slave.set("brokerRole", "ASYNC_MASTER");
        }

        @Override
        public Map<String, String> nameServerSettings() {
            String acting = Boolean.toString(slaveActsAsMaster);
            return Map.of("supportActingMaster", acting, "notifyMinBrokerIdChanged", acting);
        }

        @Override
        public List<Broker> installMembers(Side side) throws IOException {
            List<Broker> members = install(side, release, intervals, 2);
            for (Broker member : members) {
                member.set("slaveReadEnable", true);
                member.set("totalReplicas", 2);
                member.set("enableSlaveActingMaster", slaveActsAsMaster);
                // A returning master stays offline until it has copied the acting master's timer checkpoint.
                member.set("timerWheelEnable", slaveActsAsMaster);
            }
            Broker slave = members.get(1);
            slave.set("brokerId", 1);
            slave.set("brokerRole", "SLAVE");
            return members;
        }

        @Override
        public void start(List<Broker> members) throws IOException {
            members.get(0).start();
            members.get(1).launch();
            members.get(1).awaitStarted();
        }

        @Override
        public boolean reportsSlaves() {
            return release != Distribution.V4_9;
        }
    }

    /** Members that replicate the log with Raft, by default three. */
    record DLedger(Distribution release, Intervals intervals, int size) implements Replication {

        public DLedger(Distribution release, Intervals intervals) {
            this(release, intervals, 3);
        }

        public DLedger(Distribution release) {
            this(release, Intervals.SHORT);
        }

        @Override
        public List<Broker> installMembers(Side side) throws IOException {
            List<Broker> members = install(side, release, intervals, size);
            StringJoiner peers = new StringJoiner(";");
            for (int i = 0; i < members.size(); i++) {
                members.get(i).set("dLegerSelfId", "n" + i);
                peers.add("n" + i + "-" + HOST + ":" + new FreePorts().next(HOST));
            }
            for (Broker member : members) {
                member.set("enableDLegerCommitLog", true);
                member.set("dLegerGroup", member.name());
                member.set("dLegerPeers", peers);
            }
            return members;
        }

        @Override
        public boolean reportsSlaves() {
            return false;
        }
    }

    private static List<Broker> install(Side side, Distribution release, Intervals intervals, int count)
            throws IOException {
        List<Broker> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Broker member = side.broker("member" + i, release, JavaRuntime.current());
            if (intervals == Intervals.SHORT) {
                // The shortest period that RocketMQ accepts. A slave learns its master's address by registering.
                member.set("registerNameServerPeriod", 10_000);
                member.set("haSendHeartbeatInterval", 1_000);
            } else {
                member.unset("registerNameServerPeriod");
            }
            members.add(member);
        }
        return members;
    }
}
