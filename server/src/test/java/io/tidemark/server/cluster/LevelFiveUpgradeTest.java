package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.JavaProcess;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.failover.wire.RawClient;
import io.tidemark.testkit.Release;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of the release with format level 4, rolls one node back, and raises the level to 5. */
@Tag("slow")
class LevelFiveUpgradeTest {

    private static final Release RELEASE = Release.of("0.2.0");

    private static final String BROKER = "broker-b";
    private static final PositionKey OPERATED = PositionKey.of("", "orders", "billing", 0);

    /** Enough positions for a backup of more than one part. */
    private static final int FILLER_POSITIONS = 50_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    /** The names of the nodes that start from this build. */
    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

    private long sequence;

    @Test
    void aClusterOfLevel4IsUpgradedRolledBackAndRaised() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3, MixedBuilds.launcher(RELEASE, directory, upgraded));
        ClusterNode first = cluster.form();
        try (TidemarkClient client = cluster.client()) {
            client.operation("before the upgrade").reset(List.of(new Position(OPERATED, 3)));
            client.operation("")
                    .set(IntStream.range(0, FILLER_POSITIONS)
                            .mapToObj(queue -> new Position(PositionKey.of("", "t", "filler", queue), Long.MAX_VALUE))
                            .toList());
        }
        claim(first, BROKER);
        claim(first, "other");
        String moved = run(cluster, "groups describe billing -o csv");

        cluster.nodes().forEach(node -> restart(cluster, node, true));
        ClusterNode leader = cluster.awaitAllFollow();
        assertThat(writeLineage(leader, "ignored")).isEmpty();
        assertThat(note(leader, BROKER, "failed").remark()).contains("needs format level 5");

        // The old build reads what the new build wrote.
        restart(cluster, first, false);
        assertThat(writeLineage(cluster.awaitAllFollow(), "ignored")).isEmpty();
        assertThat(writeLineage(first, "ignored")).isEmpty();
        restart(cluster, first, true);

        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(() ->
                        assertThat(run(cluster, "cluster upgrade --execute")).contains("is at format level 5"));
        awaitLevel5(cluster);
        ClusterNode follower = cluster.others(cluster.awaitAllFollow()).get(0);
        assertThat(writeLineage(follower, "log \"1\"")).isEqualTo("log \"1\"");
        for (String broker : List.of(BROKER, "other", "unclaimed")) {
            succeeded(note(follower, broker, "other-log"));
        }
        ExtFields observed = new NoteBrokerRequestHeader(BROKER, "observed", "saved 7", true).toFields();
        succeeded(call(follower, RequestCode.NOTE_BROKER, observed, new byte[0]));
        assertBothCommandLinesWork(cluster);

        cluster.killAll();
        cluster.start();
        awaitLevel5(cluster);
        assertThat(describe(cluster.awaitAllFollow()).lineage()).isEqualTo("log \"1\"");
        assertThat(run(cluster, "brokers list -o wide")).contains("broker-b: other-log", "mount broker-b");
        assertThat(cell(run(cluster, "groups describe billing -o csv"), "moved"))
                .isNotEmpty()
                .isEqualTo(cell(moved, "moved"));
        assertThat(run(cluster, "brokers history broker-b -o wide")).contains("other-log: mount broker-b");
        try (TidemarkClient client = cluster.client()) {
            assertThat(reasons(client, HistoryQuery.ofGroup("billing"))).containsExactly("before the upgrade");
            assertThat(reasons(client, HistoryQuery.ofBroker(BROKER)))
                    .containsExactly("observed: saved 7", "other-log: mount broker-b", "");
            assertThat(reasons(client, HistoryQuery.ofBroker("unclaimed"))).isEmpty();
        }
    }

    private void assertBothCommandLinesWork(LocalCluster cluster) throws Exception {
        assertThat(describe(cluster.awaitAllFollow()).observing()).isTrue();
        assertThat(runReleased(cluster, "brokers list")).contains(BROKER);
        assertThat(runReleased(cluster, "cluster upgrade")).contains("is at format level 5");
        assertThat(runReleased(cluster, "offsets history --group billing")).contains("before the upgrade");
        assertThat(runReleased(cluster, "offsets export - --format csv --group billing"))
                .contains("billing");

        Path old = directory.resolve("old.json");
        runReleased(cluster, "backup " + old);
        assertThat(old)
                .content()
                .contains("\"format\":5", "\"claims\"")
                .doesNotContain("lineage")
                .hasSizeGreaterThan(1 << 20);
        Path current = directory.resolve("current.json");
        run(cluster, "backup " + current);
        assertThat(current).content().contains("\"format\":6", "\"lineage\"", "\"noticeKind\"");
    }

    private void restart(LocalCluster cluster, ClusterNode node, boolean newBuild) {
        assertThat(node.stop()).as("exit code of %s", node).isZero();
        if (newBuild) {
            upgraded.add(node.name());
        } else {
            upgraded.remove(node.name());
        }
        cluster.start();
        cluster.awaitAllFollow();
    }

    private static void awaitLevel5(LocalCluster cluster) {
        for (ClusterNode node : cluster.nodes()) {
            await().atMost(ClusterNode.PATIENCE)
                    .ignoreException(UnavailableException.class)
                    .until(() -> {
                        try (TidemarkConnection connection = node.connect()) {
                            return connection.formatLevels().orElseThrow().formatLevel() == 5;
                        }
                    });
        }
    }

    private static void claim(ClusterNode node, String broker) throws Exception {
        succeeded(call(
                node,
                RequestCode.CLAIM_BROKER,
                new ClaimBrokerRequestHeader(broker, 0, 1, "127.0.0.1:10911", 1, false).toFields(),
                new byte[0]));
    }

    /** Writes a position with a lineage as an observing broker, and returns the lineage that the claim has afterwards. */
    private String writeLineage(ClusterNode node, String lineage) throws Exception {
        sequence++;
        ExtFields fields = new WriteBrokerRequestHeader(
                        BROKER, describe(node).token(), sequence, 0, 0, sequence, 0, lineage, true)
                .toFields();
        byte[] rows = BrokerRowsBody.builder()
                .row("t@g", false)
                .position(0, sequence)
                .build()
                .encode();
        succeeded(call(node, RequestCode.WRITE_BROKER_OFFSETS, fields, rows));
        return describe(node).lineage();
    }

    private static ClaimResponseHeader describe(ClusterNode node) throws Exception {
        ExtFields fields = ExtFields.of(FieldName.BROKER_NAME, BROKER);
        return ClaimResponseHeader.from(succeeded(call(node, RequestCode.DESCRIBE_CLAIM, fields, new byte[0]))
                .extFields());
    }

    private static RemotingCommand note(ClusterNode node, String broker, String kind) throws Exception {
        return call(
                node,
                RequestCode.NOTE_BROKER,
                new NoteBrokerRequestHeader(broker, kind, "mount " + broker, false).toFields(),
                new byte[0]);
    }

    private static RemotingCommand call(ClusterNode node, int code, ExtFields fields, byte[] body) throws Exception {
        try (RawClient client = RawClient.connect(
                new InetSocketAddress(node.address().host(), node.address().port()))) {
            return client.call(RemotingCommand.request(code, 1, fields, body));
        }
    }

    private static RemotingCommand succeeded(RemotingCommand response) {
        assertThat(response.code()).as("%s", response.remark()).isZero();
        return response;
    }

    private static List<String> reasons(TidemarkClient client, HistoryQuery query) throws Exception {
        return client.history().events(query).items().stream()
                .map(HistoryEvent::reason)
                .toList();
    }

    /** Returns a cell of the first row of CSV output. */
    private static String cell(String csv, String column) {
        List<List<String>> lines =
                csv.lines().map(line -> List.of(line.split(",", -1))).toList();
        return lines.get(1).get(lines.get(0).indexOf(column));
    }

    private static List<String> arguments(LocalCluster cluster, String words) {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
        arguments.addAll(List.of("--server", cluster.awaitAllFollow().address().toString()));
        return arguments;
    }

    /** Runs this build's command line, and returns its standard output followed by its messages. */
    private static String run(LocalCluster cluster, String words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Terminal terminal = new Terminal(new PrintWriter(out, true), new PrintWriter(err, true), false, Map.of());
        int exitCode = TidemarkMain.run(terminal, arguments(cluster, words).toArray(String[]::new));
        assertThat(exitCode).as("%s: %s", words, err).isZero();
        return out.toString() + err;
    }

    /** Runs the released command line, and returns its output. */
    private String runReleased(LocalCluster cluster, String words) throws Exception {
        List<String> command = arguments(cluster, words);
        command.add(0, RELEASE.tree().resolve("scripts/tidemark").toString());
        try (JavaProcess process = JavaProcess.start(directory.resolve("released"), new ProcessBuilder(command))) {
            int code = process.awaitExit();
            String output = String.join("\n", process.printed());
            assertThat(code).as("%s: %s", words, output).isZero();
            return output;
        }
    }
}
