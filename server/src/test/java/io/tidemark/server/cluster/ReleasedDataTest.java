package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.testkit.Fixture;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's node opens the data directory and the backup of each release, and reports what that release has reported. */
@Tag("system")
class ReleasedDataTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The member's address in the fixtures' logs. The node listens on a free port instead. */
    private static final String MEMBERS = "n1=127.0.0.1:7912";

    /** The columns that come from a node's memory or clock, and not from its files. */
    private static final String UNSTORED = "committed|state|status|causes|consumers|expired|stranded|uncommitted"
            + "|(lag|deadLetters).*|.*(Millis|PerSecond)";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final SoftAssertions softly = new SoftAssertions();

    static List<Fixture> fixtures() {
        return Fixture.sampleSince("0.1.0");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aNodeStartsOnTheDirectoryAndTakesWrites(Fixture fixture) throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        ClusterNode node = cluster.node("n1");
        node.set("members", MEMBERS);
        node.set("raftListenPort", node.raftAddress().replaceFirst(".*:", ""));
        keepHistory(node);
        fixture.unpack("node.tar.gz", node.directory());

        node.start();

        assertServes(cluster, fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theBackupIsRestoredAndTakesWrites(Fixture fixture) throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        ClusterNode node = cluster.node("n1");
        keepHistory(node);
        List<String> restore = new ArrayList<>(List.of(
                "restore", fixture.file("backup.json").toString(), "--config=" + node.writeConfig(), "--execute"));
        if (fixture.isSince("0.2.0")) {
            restore.add("--history=" + fixture.file("backup-history.gz"));
        }

        Commands.run(restore.toArray(String[]::new));
        node.start();
        Path pending = DataDirectory.at(node.data()).historyImportFile();
        await("the import of the history").atMost(ClusterNode.PATIENCE).until(() -> Files.notExists(pending));

        assertServes(cluster, fixture);
    }

    /** The fixtures are older than the default retention, so this sets the longest: ten years. */
    private static void keepHistory(ClusterNode node) {
        node.set("historyRetentionHours", "87600");
    }

    private void assertServes(LocalCluster cluster, Fixture fixture) throws Exception {
        ClusterNode node = cluster.node("n1");
        cluster.awaitFollows(node);
        compareReports(node, fixture, "offsets.txt");
        if (fixture.isSince("0.2.0")) {
            compareReports(node, fixture, "history.txt");
        }
        compareBackup(node, fixture);
        softly.assertAll();
        try (TidemarkClient client = cluster.client()) {
            PositionKey key = PositionKey.of("", "orders-1", "billing", 0);
            client.commit(new Position(key, 101));
            assertThat(client.fetch(key).offset()).hasValue(101L);
        }
    }

    /** Compares the columns that the release has. */
    private void compareReports(ClusterNode node, Fixture fixture, String file) throws IOException {
        Map<String, List<JsonNode>> reports = fixture.reports(file);
        assertThat(reports).isNotEmpty();
        for (Map.Entry<String, List<JsonNode>> report : reports.entrySet()) {
            String command = report.getKey();
            List<JsonNode> expected = report.getValue();
            List<String> columns = expected.stream()
                    .flatMap(JsonNode::propertyStream)
                    .map(Map.Entry::getKey)
                    .filter(column -> isStored(fixture, command, column))
                    .toList();
            List<ObjectNode> actual = retain(rows(node, command), columns);
            if (command.startsWith("brokers history") && !fixture.isSince("0.4.0")) {
                // Only later releases print the event's code before its reason.
                actual.forEach(
                        row -> row.put("reason", row.get("reason").asText().replaceFirst("^\\w+(: )?", "")));
            }
            softly.assertThat(actual).as(command).containsExactlyElementsOf(retain(expected, columns));
        }
    }

    private static boolean isStored(Fixture fixture, String command, String column) {
        return switch (column) {
            case "moved" -> fixture.isSince("0.2.0");
            case "revision" -> !command.startsWith("offsets get"); // there, it is the revision of the read
            default -> !column.matches(UNSTORED);
        };
    }

    /** Only a backup shows the brokers' lineages and the groups' claims. */
    private void compareBackup(ClusterNode node, Fixture fixture) throws IOException {
        Path file = directory.resolve("backup.json");
        Commands.run("backup", file.toString(), "--server=" + node.address());
        JsonNode actual = JSON.readTree(file.toFile());
        JsonNode expected = fixture.backup();
        softly.<Object>assertThat(actual.get("offsetTable")).isEqualTo(expected.get("offsetTable"));
        for (String part : List.of("brokers", "held", "claims", "bookmarks", "groupClaims")) {
            softly.<Object>assertThat(actual.at("/tidemark/" + part))
                    .as(part)
                    .isEqualTo(expected.at("/tidemark/" + part));
        }
    }

    private static List<ObjectNode> retain(List<JsonNode> rows, List<String> columns) {
        return rows.stream().map(row -> ((ObjectNode) row).retain(columns)).toList();
    }

    private static List<JsonNode> rows(ClusterNode node, String command) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = TidemarkMain.run(
                new Terminal(new PrintWriter(out, true), new PrintWriter(err, true), false, Map.of()),
                (command + " --output=json --server=" + node.address()).split(" ", -1));
        assertThat(exitCode).as("%s: %s", command, err).isZero();
        return JSON.readTree(out.toString()).valueStream().toList();
    }
}
