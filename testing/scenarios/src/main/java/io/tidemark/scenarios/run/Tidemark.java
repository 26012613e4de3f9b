package io.tidemark.scenarios.run;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** The Tidemark cluster of a scenario, with views of what it stores for a broker. */
public final class Tidemark implements AutoCloseable {

    private static final int DESCRIBE_CLAIM = 11019;
    private static final int LIST_BROKERS = 11025;

    private final LocalCluster cluster;
    private final TidemarkClient client;
    private final Remoting remoting;

    /** Starts the nodes without waiting for them. */
    Tidemark(Path directory, Build build, int nodes, Remoting remoting) {
        this.remoting = remoting;
        cluster = new LocalCluster(
                directory,
                Collections.nCopies(nodes, Installation.HOST),
                new ScriptLauncher(build.tree(), "256m", List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")));
        cluster.nodes().forEach(ClusterNode::startForming);
        client = cluster.client();
    }

    public LocalCluster cluster() {
        return cluster;
    }

    public TidemarkClient client() {
        return client;
    }

    /** Returns the value of a broker's {@code tidemarkServers}. */
    public String servers() {
        return cluster.nodes().stream().map(node -> node.address().toString()).collect(joining(","));
    }

    /** Returns a group's offsets in one topic of a broker, by queue id. */
    public Map<Integer, Long> offsets(Broker broker, String topic, String group) throws TidemarkException {
        String row = PositionKey.of(broker.name(), topic, group, 0).row();
        Map<Integer, Long> offsets = new TreeMap<>();
        client.describeGroup(group).positions().stream()
                .filter(position -> position.key().row().equals(row))
                .forEach(position -> offsets.put(position.key().queueId(), position.offset()));
        return offsets;
    }

    /** Resets a group's offsets, as {@code tidemark offsets reset --queue-if-absent --risk-skips-or-repeats} does. */
    public void reset(Broker broker, String topic, String group, Map<Integer, Long> offsets) throws TidemarkException {
        client.operation("")
                .queueIfAbsent()
                .riskSkipsOrRepeats()
                .reset(offsets.entrySet().stream()
                        .map(queue -> new Position(
                                PositionKey.of(broker.name(), topic, group, queue.getKey()), queue.getValue()))
                        .toList());
    }

    /** Returns whether a reset holds any of a group's positions in one topic of a broker. */
    public boolean isHeld(Broker broker, String topic, String group) throws TidemarkException {
        String row = PositionKey.of(broker.name(), topic, group, 0).row();
        return client.describeGroup(group).positions().stream()
                .anyMatch(position -> position.held() && position.key().row().equals(row));
    }

    /** Returns whether a group has the cause {@code reset-lost}. */
    public boolean hasLostReset(String group) throws TidemarkException {
        return client.lag()
                .group(group)
                .filter(lag -> lag.group().causes().containsKey("reset-lost"))
                .isPresent();
    }

    /** Returns a group's events, newest first. */
    public List<HistoryEvent> events(String group) throws TidemarkException {
        return client.history().events(HistoryQuery.ofGroup(group)).items();
    }

    /** Waits until Tidemark has exactly these offsets for a group in one topic of a broker. */
    public void awaitOffsets(Broker broker, String topic, String group, Map<Integer, Long> expected) {
        awaitValue(
                "the offsets of " + topic + "@" + group + " in Tidemark",
                () -> offsets(broker, topic, group),
                expected);
    }

    /** Waits until each of a group's offsets in one topic of a broker has reached the given one. */
    public void awaitOffsetsAtLeast(Broker broker, String topic, String group, Map<Integer, Long> least) {
        awaitValue(
                "the queues of " + topic + "@" + group + " that are below " + least + " in Tidemark",
                () -> {
                    Map<Integer, Long> offsets = offsets(broker, topic, group);
                    return least.entrySet().stream()
                            .filter(queue -> offsets.getOrDefault(queue.getKey(), -1L) < queue.getValue())
                            .map(Map.Entry::getKey)
                            .toList();
                },
                List.of());
    }

    /** Returns the fields of a broker's claim, such as {@code token}, {@code epoch} and {@code owner}. */
    public Map<String, String> claim(Broker broker) throws IOException {
        String leader = cluster.awaitLeader().address().toString();
        return new TreeMap<>(
                remoting.call(leader, DESCRIBE_CLAIM, Map.of("bname", broker.name(), "version", BuildVersion.CURRENT))
                        .getExtFields());
    }

    /** Returns the {@code noticeKind} with which a broker is listed, or an empty string. */
    public String noticeKind(Broker broker) throws IOException {
        String leader = cluster.awaitLeader().address().toString();
        for (JsonNode listed :
                remoting.callForJson(leader, LIST_BROKERS, Map.of()).path("brokers")) {
            if (listed.path("broker").asText().equals(broker.name())) {
                return listed.path("noticeKind").asText("");
            }
        }
        return "";
    }

    /** Polls until a value equals {@code expected}. A timeout names the last value. */
    public static void awaitValue(String what, Callable<?> actual, Object expected) {
        await(what)
                .atMost(Duration.ofSeconds(45))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> {
                    Object value = actual.call();
                    if (!Objects.equals(value, expected)) {
                        throw new AssertionError(value + ", expected " + expected);
                    }
                });
    }

    @Override
    public void close() {
        client.close();
        cluster.close();
    }
}
