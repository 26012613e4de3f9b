package io.tidemark.scenarios.replicated;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import io.tidemark.failover.cluster.FreePorts;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A way to replicate a broker, with its settings. They shorten elections, and leave the handling of offsets alone. */
public sealed interface Replication {
    /** Starts the stage with one Tidemark node. */
    default void startStage(Stage stage) throws IOException {
        stage.start(1, Distribution.V5_3, nameServerSettings());
    }

    /** Returns the settings with which a name server supports this kind of replication. */
    default Map<String, String> nameServerSettings() {
        return Map.of();
    }

    /** Installs and starts the members. */
    List<Broker> startMembers(Side side) throws IOException;

    /** Returns whether a master keeps a set of in-sync slaves that can be queried. */
    default boolean reportsSlaves() {
        return true;
    }

    /** Two replicas, and a controller inside the name server. */
    record Controller(int port, boolean electsLaggingSlaves) implements Replication {
        /** The time between two copies of the master's offsets. A slave checks every 3 s whether 10 s have passed. */
        public static final Duration SYNC_INTERVAL = Duration.ofSeconds(12);

        public static Controller onFreePort(boolean electsLaggingSlaves) throws IOException {
            return new Controller(new FreePorts().next(HOST), electsLaggingSlaves);
        }

        @Override
        public Map<String, String> nameServerSettings() {
            return Map.of(
                    "enableControllerInNamesrv", "true",
                    "controllerDLegerGroup", "controller",
                    "controllerDLegerPeers", "n0-" + HOST + ":" + port,
                    "controllerDLegerSelfId", "n0",
                    "controllerThreadPoolNums", "4",
                    "mappedFileSize", Integer.toString(1 << 20),
                    "scanNotActiveBrokerInterval", "500",
                    "scanInactiveMasterInterval", "1000",
                    "enableElectUncleanMaster", Boolean.toString(electsLaggingSlaves));
        }

        @Override
        public List<Broker> startMembers(Side side) throws IOException {
            List<Broker> members = install(side, Distribution.V5_3, 2);
            for (Broker member : members) {
                member.set("enableControllerMode", true);
                member.set("controllerAddr", HOST + ":" + port);
                member.set("brokerId", -1);
                member.set("brokerRole", "SLAVE");
                member.set("controllerHeartBeatTimeoutMills", 6_000);
                member.set("syncBrokerMetadataPeriod", 1_000);
                member.set("checkSyncStateSetPeriod", 1_000);
                member.launch();
            }
            members.forEach(Broker::awaitStarted);
            return members;
        }
    }

    /** A fixed master with one asynchronous slave, which serves consumers while the master is down. */
    record MasterAndSlave(boolean slaveActsAsMaster) implements Replication {
        /** The time between two copies of the master's offsets. */
        public static final Duration SYNC_INTERVAL = Duration.ofSeconds(60);

        /** Configures a stopped slave as master, as an operator does after the loss of the master. */
        static void promote(Broker slave) {
            slave.set("brokerId", 0);
            slave.set("brokerRole", "ASYNC_MASTER");
        }

        @Override
        public Map<String, String> nameServerSettings() {
            String acting = Boolean.toString(slaveActsAsMaster);
            return Map.of("supportActingMaster", acting, "notifyMinBrokerIdChanged", acting);
        }

        @Override
        public List<Broker> startMembers(Side side) throws IOException {
            List<Broker> members = install(side, Distribution.V5_3, 2);
            for (Broker member : members) {
                member.set("slaveReadEnable", true);
                member.set("totalReplicas", 2);
                member.set("enableSlaveActingMaster", slaveActsAsMaster);
                // A returning master stays offline until it has copied the acting master's timer checkpoint.
                member.set("timerWheelEnable", slaveActsAsMaster);
            }
            Broker master = members.get(0);
            Broker slave = members.get(1);
            slave.set("brokerId", 1);
            slave.set("brokerRole", "SLAVE");
            master.start();
            slave.launch();
            slave.awaitStarted();
            return members;
        }
    }

    /** Three members that replicate the log with Raft. */
    record DLedger(Distribution release) implements Replication {
        @Override
        public List<Broker> startMembers(Side side) throws IOException {
            List<Broker> members = install(side, release, 3);
            StringJoiner peers = new StringJoiner(";");
            for (int i = 0; i < members.size(); i++) {
                members.get(i).set("dLegerSelfId", "n" + i);
                peers.add("n" + i + "-" + HOST + ":" + new FreePorts().next(HOST));
            }
            for (Broker member : members) {
                member.set("enableDLegerCommitLog", true);
                member.set("dLegerGroup", member.name());
                member.set("dLegerPeers", peers);
                member.launch();
            }
            members.forEach(Broker::awaitStarted);
            return members;
        }

        @Override
        public boolean reportsSlaves() {
            return false;
        }
    }

    private static List<Broker> install(Side side, Distribution release, int count) throws IOException {
        List<Broker> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Broker member = side.broker("member" + i, release, JavaRuntime.current());
            // The shortest period that RocketMQ accepts. A slave learns its master's address by registering.
            member.set("registerNameServerPeriod", 10_000);
            member.set("haSendHeartbeatInterval", 1_000);
            members.add(member);
        }
        return members;
    }
}
