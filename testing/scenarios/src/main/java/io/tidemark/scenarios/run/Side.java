package io.tidemark.scenarios.run;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.traffic.Consumer;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Phaser;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;

/**
 * The part of a scenario that runs on one kind of broker. Each side has its own broker name, topic and group, and all
 * share the name server. Owned by one thread.
 */
public final class Side {

    private final Stage stage;
    private final BrokerKind kind;
    private final Phaser sides;
    private final Map<String, Object> pluginSettings = new LinkedHashMap<>();
    private Workload workload = Workload.PLAIN;
    private Instant saved = Instant.EPOCH;

    Side(Stage stage, BrokerKind kind, Phaser sides) {
        this.stage = stage;
        this.kind = kind;
        this.sides = sides;
    }

    public Stage stage() {
        return stage;
    }

    public BrokerKind kind() {
        return kind;
    }

    public boolean hasPlugin() {
        return kind == BrokerKind.PLUGIN;
    }

    public String name() {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    public String topic() {
        return "orders-" + name();
    }

    public String group() {
        return "billing-" + name();
    }

    public Path directory() {
        return stage.directory().resolve(name());
    }

    /**
     * Installs a broker without starting it. All brokers of a side have the same {@code brokerName}. On the plug-in's
     * side, it gets the jar and {@code tidemarkServers}.
     *
     * @param instance the name of its directory, such as "master"
     */
    public Broker broker(String instance, Distribution release, JavaRuntime java) throws IOException {
        return broker(instance, "broker-" + name(), release, java);
    }

    /** As {@link #broker(String, Distribution, JavaRuntime)}, for a broker with a {@code brokerName} of its own. */
    public Broker broker(String instance, String brokerName, Distribution release, JavaRuntime java)
            throws IOException {
        Installation installation = new Installation(directory().resolve(instance), release, java);
        Broker broker = stage.own(new Broker(installation, brokerName, stage.nameServer(), stage.remoting()));
        workload.configure(broker);
        if (kind == BrokerKind.TUNED) {
            broker.set("flushConsumerOffsetInterval", BrokerKind.TUNED_INTERVAL.toMillis());
            broker.set("flushDelayOffsetInterval", BrokerKind.TUNED_INTERVAL.toMillis());
        }
        if (hasPlugin()) {
            broker.installPlugin();
            broker.set("tidemarkServers", stage.tidemark().servers());
            stage.options().pluginSettings().forEach(broker::set);
            pluginSettings.forEach(broker::set);
        }
        return broker;
    }

    /** Routes a broker's following starts to each Tidemark node through a link. Returns no links on the stock side. */
    public List<Link> linkToTidemark(Broker broker) throws IOException {
        List<Link> links = new ArrayList<>();
        if (hasPlugin()) {
            for (ClusterNode node : stage.tidemark().cluster().nodes()) {
                links.add(stage.own(new Link(node.address().port())));
            }
            broker.set("tidemarkServers", Link.addresses(links));
        }
        return links;
    }

    /** Adds a setting of the plug-in to the brokers that this side installs from now on. The stock side ignores it. */
    public void setForPlugin(String key, Object value) {
        pluginSettings.put(key, value);
    }

    /** Sets the kind of messages for the brokers and the traffic that this side creates from now on. */
    public void use(Workload workload) {
        this.workload = workload;
    }

    /** Creates this side's topic and group on a running broker. */
    public void createTopicAndGroup(Broker broker) throws IOException {
        broker.admin().createTopic(topic(), Traffic.QUEUES);
        broker.admin().createTopic(MixAll.getRetryTopic(group()), 1);
        broker.admin().createGroup(group());
    }

    /** Creates topic and group on a running master, and returns their push consumer and producer, not yet started. */
    public Traffic traffic(Broker master) throws IOException, MQClientException {
        return traffic(master, Protocol.PULL, stage.nameServer().address());
    }

    /** As {@link #traffic(Broker)}, with a consumer that connects to {@code address}. */
    public Traffic traffic(Broker master, Protocol protocol, String address) throws IOException, MQClientException {
        createTopicAndGroup(master);
        // A new group starts at the end of an empty queue, and would miss a message that arrives while it looks that
        // up.
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            master.admin().pull(topic(), group(), queueId, 0, 1, true);
        }
        // The other workloads have retries of their own, or count the broker's progress.
        if (workload == Workload.PLAIN) {
            master.admin().addPastRetry(group());
        }
        if (protocol == Protocol.POP) {
            master.admin().usePop(topic(), group());
        }
        stage.nameServer().awaitMaster(topic(), master);
        return new Traffic(
                topic(),
                group(),
                stage.own(new Producer(stage.nameServer(), topic(), workload)),
                stage.own(new Consumer(directory().resolve("consumer"), protocol, address, topic(), group())));
    }

    /** Waits until each other side also calls this method, or has ended. */
    public void meet() throws InterruptedException {
        sides.awaitAdvanceInterruptibly(sides.arrive());
    }

    /**
     * Returns at a fixed phase of this broker's own flush cycle. The phases of a run's kills are
     * spread evenly over the cycle, so a single kill comes in its middle. With delayed messages, the cycle is that of
     * the delay levels' offsets.
     *
     * @param kill the number of the kill, from 0
     */
    public void awaitKillPhase(Broker broker, int kill) throws IOException, InterruptedException {
        awaitPhase(awaitFlush(broker), kill);
    }

    /** The first half of {@link #awaitKillPhase}: returns when the broker has written its offsets. */
    public Instant awaitFlush(Broker broker) throws IOException, InterruptedException {
        meet();
        Path file = workload == Workload.DELAYED ? broker.delayOffsetFile() : broker.offsetFile();
        return broker.awaitWrite(file);
    }

    /** The second half of {@link #awaitKillPhase}. */
    public void awaitPhase(Instant flush, int kill) throws InterruptedException {
        awaitPhase(flush, workload == Workload.DELAYED ? Broker.DELAY_FLUSH_INTERVAL : Broker.FLUSH_INTERVAL, kill);
    }

    /** Spreads the kills evenly over any cycle of saves or copies. */
    public void awaitPhase(Instant start, Duration cycle, int kill) throws InterruptedException {
        saved = start;
        Duration phase =
                cycle.multipliedBy(2L * kill + 1).dividedBy(2L * stage.options().kills());
        Thread.sleep(
                Math.max(0, Duration.between(Instant.now(), start.plus(phase)).toMillis()));
    }

    /** Kills a broker and its consumer. Waits for the other side's kill, whose traffic a restart would slow down. */
    public void kill(Traffic traffic, Broker broker) throws IOException, InterruptedException {
        traffic.killWith(broker);
        if (hasPlugin()) {
            stage.report().addUnsaved(traffic.consumer().journal().since(saved).size());
        }
        meet();
    }

    /** {@linkplain Traffic#drain Drains} the traffic. The plug-in must then be attached, with equal offsets in Tidemark. */
    public Tally finish(Traffic traffic, Broker master) throws IOException, InterruptedException {
        Tally tally = traffic.drain(master);
        if (workload == Workload.RETRIED) {
            checkRetries(traffic.consumer().journal());
        } else if (workload != Workload.PLAIN) {
            List<Long> copies = traffic.copies(master);
            int again = copies.size() - Set.copyOf(copies).size();
            stage.report().note("%s: the broker wrote %d messages to the topic again".formatted(name(), again));
        }
        if (hasPlugin()) {
            Map<Integer, Long> ends = master.admin().ends(traffic.topic(), Traffic.QUEUES);
            stage.report().check("the broker is attached, and Tidemark has its offsets " + ends.values(), () -> {
                master.awaitPluginState("ATTACHED");
                stage.tidemark().awaitOffsets(master, traffic.topic(), traffic.group(), ends);
            });
        }
        return tally;
    }

    private void checkRetries(Journal journal) throws IOException {
        Set<Long> failed = journal.deliveries().stream()
                .filter(delivery -> !delivery.acknowledged())
                .map(Journal.Delivery::id)
                .collect(Collectors.toSet());
        int lost = Tally.of(failed, journal.consumed()).skipped();
        stage.report()
                .require(
                        "%s: %d messages failed, and %d of their retries were lost"
                                .formatted(name(), failed.size(), lost),
                        !failed.isEmpty() && lost == 0);
    }
}
