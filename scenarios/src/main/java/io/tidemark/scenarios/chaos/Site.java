package io.tidemark.scenarios.chaos;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.exception.MQClientException;

/** The servers of a chaos run: a replica set with RocketMQ's default intervals, and three nodes. Owned by one thread. */
final class Site {

    private static final int NODES = 3;

    private final Side side;
    private final Setup setup;
    private final List<Broker> members;
    private final Network network;
    private final Elections elections;
    private final ReplicaSet replicas;
    private final VerdictWatch verdicts;
    private final Map<Broker, PowerSupply> power = new HashMap<>();
    private final Map<Broker, Integer> warningsTaken = new HashMap<>();

    /** Starts all servers, and waits for a master. */
    Site(Stage stage, Setup setup) throws IOException {
        this.setup = setup;
        Replication replication = setup.topology().replication(setup.release());
        stage.start(NODES, setup.release(), replication.nameServerSettings());
        side = stage.side(BrokerKind.PLUGIN);
        side.use(setup.workload());
        members = replication.installMembers(side);
        network = new Network(side, replication, members);
        for (Broker member : members) {
            Workload.CHECKED.configure(member);
            if (hasTimers()) {
                Workload.TIMER.configure(member);
                // The broker scans its whole wheel every second, and for each request for its status.
                member.addJvmOption("-XX:TieredStopAtLevel=4");
            }
            // Each revive queue has a thread.
            member.set("reviveQueueNum", 1);
            setup.brokerSettings().forEach(member::set);
            if (setup.topology().supports(FaultKind.POWER_CUT_MASTER)) {
                power.put(member, new PowerSupply(member));
            }
        }
        elections = new Elections(stage.remoting(), replication, network, members);
        replicas = new ReplicaSet(side, replication, members);
        verdicts = new VerdictWatch(stage.tidemark(), members.get(0).name());
        if (!elects()) {
            // Not before the first start, which waits for a slave that connects by itself.
            network.relaySlave(members.get(0), members.get(1));
            members.get(1).kill();
            launchBrokers();
            members.get(1).awaitStarted();
        }
    }

    boolean elects() {
        return setup.topology().elects();
    }

    Topology topology() {
        return setup.topology();
    }

    List<Broker> members() {
        return members;
    }

    List<Broker> others(Broker member) {
        return replicas.others(member);
    }

    LocalCluster nodes() {
        return side.stage().tidemark().cluster();
    }

    Network network() {
        return network;
    }

    /** Whether the release has timer messages and POP. */
    boolean hasTimers() {
        return setup.release() != Distribution.V4_9;
    }

    void createTopic(String topic, int queues) throws IOException {
        for (Broker member : configurableMembers()) {
            member.admin().createTopic(topic, queues);
        }
    }

    void createGroup(String group) throws IOException {
        for (Broker member : configurableMembers()) {
            member.admin().createGroup(group);
        }
    }

    /** A slave of version 4 rejects new topics and groups, and copies them instead. */
    private List<Broker> configurableMembers() {
        return setup.release() == Distribution.V4_9 ? List.of(awaitElected(members)) : members;
    }

    /** Creates the topic and the consumer's group, and waits until all members have those and the earlier ones. */
    Traffic traffic() throws IOException, MQClientException {
        Broker master = awaitHealthy();
        if (setup.release() != Distribution.V4_9) {
            return replicas.traffic(master);
        }
        Traffic traffic = side.traffic(master);
        replicas.awaitTopicCopied(master);
        return traffic;
    }

    /** Returns as soon as clients can find one of the candidates as master, whatever the state of its plug-in. */
    Broker awaitElected(List<Broker> candidates) {
        return replicas.awaitElected(candidates);
    }

    /** Waits until each member can be elected. A deposed master finds its successor only when it next registers. */
    void awaitEligible(Broker master) {
        master.process().await("the controller has all members in sync", elections::allAreEligible);
    }

    /** Moves the master role, and returns the new master. */
    Broker elect(Broker master, Broker successor) throws IOException {
        elections.request(master, successor);
        return awaitElected(others(master));
    }

    /** Ends a broker, and returns the number of unflushed bytes that its log has lost. */
    long cutPower(Broker broker) throws IOException {
        return requireNonNull(power.get(broker)).cut();
    }

    /** Starts the brokers that are down, without waiting for them. */
    void launchBrokers() throws IOException {
        for (Broker member : members) {
            if (!member.isRunning()) {
                member.launch();
            }
        }
    }

    /** Waits until the running members can deliver all messages that this broker can deliver now. */
    void awaitLogOf(Broker broker) throws IOException {
        Map<Integer, Long> ends = ends(broker);
        for (Broker other : others(broker)) {
            if (other.isRunning()) {
                other.process()
                        .await(
                                other + " has the queues up to " + ends,
                                () -> ends(other).entrySet().stream()
                                        .allMatch(end -> end.getValue() >= ends.getOrDefault(end.getKey(), 0L)));
            }
        }
    }

    /** Waits until all brokers run, the master is attached, and each slave could take over. Returns the master. */
    Broker awaitHealthy() throws IOException {
        members.forEach(Broker::awaitStarted);
        if (!elects() && setup.release() != Distribution.V4_9) {
            network.connectSlave(members.get(0), members.get(1));
        }
        // The name server may still list a deposed master.
        Broker master = await("the master is ATTACHED, and each other member is SLAVE")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptions()
                .until(this::attachedMaster, Optional::isPresent)
                .orElseThrow();
        replicas.awaitReplicated(master);
        awaitEligible(master);
        return master;
    }

    VerdictWatch verdicts() {
        return verdicts;
    }

    /** Waits until new reports of all members give the verdict PROTECTED, and returns how long that took. */
    Duration awaitProtected() {
        Instant start = Instant.now();
        verdicts.awaitProtected(members);
        return Duration.between(start, Instant.now());
    }

    /** Returns the warnings that the brokers have logged since the last call. */
    List<PluginWarning> takeWarnings() throws IOException {
        List<PluginWarning> warnings = new ArrayList<>();
        for (Broker member : members) {
            List<PluginWarning> all = member.pluginWarnings();
            warnings.addAll(all.subList(warningsTaken.getOrDefault(member, 0), all.size()));
            warningsTaken.put(member, all.size());
        }
        return warnings;
    }

    private Optional<Broker> attachedMaster() throws IOException {
        Broker master = awaitElected(members);
        for (Broker member : members) {
            String expected = member.equals(master) ? "ATTACHED" : "SLAVE";
            if (!expected.equals(member.admin().runtimeInfo().get("tidemarkState"))) {
                return Optional.empty();
            }
        }
        return Optional.of(master);
    }

    private Map<Integer, Long> ends(Broker broker) throws IOException {
        return broker.admin().ends(side.topic(), Traffic.QUEUES);
    }
}
