package io.tidemark.scenarios.chaos;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQClientException;

/** A replica set of a chaos run, with RocketMQ's default intervals. Owned by one thread. */
final class Site implements AutoCloseable {

    private static final int DISK_MEGABYTES = 128;
    /** RocketMQ first checks its disk a minute after its store has started. On a busy host, that is long after {@code bootTimestamp}. */
    private static final Duration FIRST_DISK_CHECK = Duration.ofSeconds(90);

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
    Site(Side side, Setup setup, Replication replication, boolean hasSmallDisks) throws IOException {
        this.setup = setup;
        this.side = side;
        Stage stage = side.stage();
        // Before the brokers, so that the stage closes them first.
        SmallDisks disks = stage.own(new SmallDisks());
        side.use(setup.workload());
        members = replication.installMembers(side);
        network = new Network(side, replication, members);
        for (Broker member : members) {
            Workload.CHECKED.configure(member);
            if (hasTimers()) {
                Workload.TIMER.configure(member);
                // The broker scans its whole wheel every second, and for each request for its status.
                member.addJvmOption("-XX:TieredStopAtLevel=4");
                // Optimizing any other code would take a third of a short-lived broker's CPU time.
                Stream.of("Invocation", "Compile", "BackEdge")
                        .forEach(count -> member.addJvmOption("-XX:Tier4" + count + "Threshold=5000000"));
            }
            // Each thread that writes messages keeps 4 MiB of direct memory, which is otherwise limited to the small
            // heap's size.
            member.addJvmOption("-XX:MaxDirectMemorySize=1g");
            // Each revive queue has a thread.
            member.set("reviveQueueNum", 1);
            if (hasSmallDisks) {
                disks.mount(logDirectory(member), DISK_MEGABYTES);
                member.set("cleanResourceInterval", 500);
            }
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

    Side side() {
        return side;
    }

    /** Returns a name for this site alone. The sites share their name server. */
    String own(String name) {
        return name + "-" + side.name();
    }

    static Path logDirectory(Broker member) {
        return member.store().resolve("commitlog");
    }

    boolean delays() {
        return setup.workload() == Workload.DELAYED;
    }

    /** Waits until a master would notice a full disk. */
    void awaitDiskChecks(Broker master) throws IOException, InterruptedException {
        long bootMillis =
                Long.parseLong(String.valueOf(master.admin().runtimeInfo().get("bootTimestamp")));
        Thread.sleep(Math.max(0, bootMillis + FIRST_DISK_CHECK.toMillis() - System.currentTimeMillis()));
    }

    /** Describes each member whose queues stay shorter than the master's are now. It would skip those messages as master. */
    List<String> lackingMembers(Broker master) throws Exception {
        List<String> lacking = new ArrayList<>();
        for (Broker other : others(master)) {
            if (!Trial.holdsWithin(Duration.ofSeconds(side.hasPlugin() ? 20 : 2), () -> lead(master, other) <= 0)) {
                lacking.add("the queues of %s lack %d messages".formatted(other, lead(master, other)));
            }
        }
        return lacking;
    }

    private long lead(Broker master, Broker other) throws IOException {
        return ends(master).values().stream().mapToLong(Long::longValue).sum()
                - ends(other).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns how often the plug-in has sent a group's consumer back. */
    long sentBack(String group) throws IOException {
        long times = 0;
        for (Broker member : members) {
            try (Stream<String> lines =
                    Files.lines(member.installation().home().resolve("console.log"), StandardCharsets.ISO_8859_1)) {
                times += lines.filter(line -> line.contains("sending it back: group=" + group + " "))
                        .count();
            }
        }
        return times;
    }

    /** Ends the brokers, so that they take no CPU time from the other site. */
    @Override
    public void close() {
        replicas.kill();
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
            // A deposed stock master can block this request for a minute.
            member.process().await(member + " creates " + topic, () -> {
                member.admin().createTopic(topic, queues);
                return true;
            });
        }
    }

    void createGroup(String group) throws IOException {
        for (Broker member : configurableMembers()) {
            member.admin().createGroup(group);
        }
    }

    /**
     * Returns the master first, because a slave's next copy deletes what the master lacks. A slave of version 4 rejects new topics and groups.
     * Waiting for the copy instead would put every fault just after one.
     */
    private List<Broker> configurableMembers() {
        Broker master = awaitElected(members);
        List<Broker> configurable = new ArrayList<>(List.of(master));
        if (setup.release() != Distribution.V4_9) {
            configurable.addAll(replicas.others(master));
        }
        return configurable;
    }

    /** Creates the topic and the consumer's group, and waits until all members have those and the earlier ones. */
    Traffic traffic() throws IOException, MQClientException {
        return replicas.traffic(awaitHealthy());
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
            if (other.isRunning() && !side.hasPlugin()) {
                // A stock member's queues may never catch up.
                other.awaitLogOf(broker);
            } else if (other.isRunning()) {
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
        if (side.hasPlugin()) {
            nodes().awaitFollows(nodes().nodes());
        }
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
        if (side.hasPlugin()) {
            verdicts.awaitProtected(members);
        }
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
            if (side.hasPlugin()
                    && !expected.equals(member.admin().runtimeInfo().get("tidemarkState"))) {
                return Optional.empty();
            }
        }
        return Optional.of(master);
    }

    private Map<Integer, Long> ends(Broker broker) throws IOException {
        return broker.admin().ends(side.topic(), Traffic.QUEUES);
    }
}
