package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.server.Guide;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.testkit.OwnThread;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One journey through the commands, against real nodes. It reads only exit codes and JSON, as a script does. */
@Tag("system")
class JsonJourneyTest {

    /** A scan reads only RocketMQ, and a shell's completion is no JSON. */
    private static final List<String> LEFT_OUT = List.of("scan", "completion");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final Set<String> visited = ConcurrentHashMap.newKeySet();
    private String servers = "";

    @Test
    void eachCommandDoesItsWorkAndPrintsJson() throws Exception {
        LocalCluster cluster = clusters.create(directory.resolve("cluster"), 1);
        ClusterNode node = cluster.form();
        servers = node.address().toString();

        changeOffsets();
        useFiles();
        useBroker(node);
        changeMembers(cluster, node);
        forgetBroker();
        restore(cluster, node);

        assertThat(new Guide("reference/cli.md")
                        .blocks(Pattern.compile("### tidemark (.*\n)"))
                        .lines())
                .hasSizeGreaterThan(40)
                .filteredOn(command -> visited.stream().noneMatch(line -> line.startsWith(command + " ")))
                .containsExactlyElementsOf(LEFT_OUT);
    }

    private void changeOffsets() {
        assertThat(change("offsets set -g billing -t orders --queue 0,1 --offset 100"))
                .hasSize(2);
        change("bookmarks create start -g billing");
        assertThat(column("bookmarks list start", "offset")).containsExactly("100", "100");
        String revision = change("offsets reset -g billing -t orders --shift -40")
                .findValue("revision")
                .asText();
        assertThat(offsets("billing")).containsExactly("60", "60");
        await().untilAsserted(() ->
                assertThat(column("offsets history -g billing", "revision")).contains(revision));
        change("undo " + revision);
        change("bookmarks delete start");
        change("groups clone billing canary");
        assertThat(offsets("canary")).containsExactly("100", "100");
        assertThat(column("groups list", "group")).containsExactly("billing", "canary");
        assertThat(column("groups describe canary", "queueId")).containsExactly("0", "1");

        CompletableFuture<List<String>> watch =
                OwnThread.supply(() -> column("offsets watch -g canary --limit 1", "topic"));
        await().atMost(ClusterNode.PATIENCE).until(() -> {
            change("offsets reset -g canary -t orders --shift 1");
            return watch.isDone();
        });
        assertThat(watch.join()).containsExactly("orders");
        change("groups delete canary");
        run(5, "offsets get -g canary --output json");
    }

    private void useFiles() throws IOException {
        Path export = directory.resolve("export.json");
        run(0, "offsets export " + export);
        change("offsets delete -g billing -t orders");
        change("offsets import " + export + " --whole-file");
        assertThat(offsets("billing")).containsExactly("100", "100");

        Path accounts = Files.writeString(
                directory.resolve("accounts.conf"), "ops.secretKey=" + BrokerSession.SECRET + "\nops.*@*=ADMIN\n");
        assertThat(column("accounts check " + accounts, "account")).containsExactly("ops");
    }

    private void useBroker(ClusterNode node) throws Exception {
        try (RawClient broker = RawClient.connect(node.address())) {
            long token = send(
                    broker,
                    RequestCode.CLAIM_BROKER,
                    new ClaimBrokerRequestHeader("eu", 0, 1, "127.0.0.1:1", 1, false).toFields());
            send(
                    broker,
                    RequestCode.WRITE_BROKER_OFFSETS,
                    new WriteBrokerRequestHeader("eu", token, 1, 0, 0, WriteBrokerRequestHeader.NO_MARK, 0).toFields(),
                    "refunds@audit 0=50");
            Map.of(
                            "skipped",
                            "lost (topic=refunds queues=0:10-19 cause=filters group=audit)",
                            "dropped",
                            "lost (messages=10)")
                    .forEach((kind, text) -> send(
                            broker,
                            RequestCode.NOTE_BROKER,
                            new NoteBrokerRequestHeader("eu", kind, text, true).toFields()));
        }
        assertThat(column("brokers list", "broker")).containsExactly("eu");
        await().untilAsserted(() -> assertThat(column("redeliver --dismiss --reason test", "messages"))
                .containsExactly("10"));
        assertThat(column("brokers history eu", "address")).containsOnly("127.0.0.1");
        assertThat(json(1, "brokers check eu").findValuesAsText("broker")).contains("eu");
        assertThat(json(0, "brokers report").findValuesAsText("state")).contains("OPEN");
        // The broker cannot be reached.
        run(1, "redeliver --execute --output json");
        change("redeliver --dismiss --reason test");
        await().untilAsserted(() -> assertThat(json(0, "redeliver")).isEmpty());

        assertThat(json(1, "status").findValuesAsText("subject")).contains("broker");
    }

    private void forgetBroker() {
        assertThat(json(0, "brokers retire eu")).as("its absent replicas").isEmpty();
        // It counts as attached for 10 s after its last write.
        await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> change("brokers forget eu --delete-positions"));
        assertThat(json(0, "brokers list")).isEmpty();
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(
                        () -> assertThat(json(0, "status").path("findings")).isEmpty());
    }

    private static long send(RawClient broker, int code, ExtFields fields, String... rows) {
        try {
            RemotingCommand request = RemotingCommand.request(
                    code,
                    1,
                    fields.with(FieldName.VERSION, BuildVersion.CURRENT),
                    rows.length == 0 ? new byte[0] : BrokerSession.rows(rows));
            return BrokerSession.succeeded(broker.call(request)).extFields().nonNegativeOr(FieldName.REVISION, 0);
        } catch (Exception e) {
            throw new AssertionError("the node did not respond to code " + code, e);
        }
    }

    private void changeMembers(LocalCluster cluster, ClusterNode first) {
        assertThat(column("cluster form --execute", "outcome")).containsOnly("unchanged");
        assertThat(column("cluster upgrade --execute", "outcome")).containsOnly("unchanged");
        ClusterNode second = cluster.newcomer(first);
        second.start();
        String member = second.name() + "=" + second.raftAddress();
        second.awaitStatus();
        assertThat(json(0, "member join " + member)).isNotEmpty();
        change("member add " + member);
        cluster.awaitFollows(second);
        change("member promote " + second.name());
        assertThat(column("member list", "name")).containsExactly(first.name(), second.name());
        assertThat(json(0, "member replace " + second.name())).isNotEmpty();
        assertThat(json(0, "member update " + member)).isNotEmpty();
        change("leader transfer " + second.name());
        await().untilAsserted(() -> assertThat(column("cluster status", "role")).containsExactly("FOLLOWER", "LEADER"));
        change("leader transfer " + first.name());
        change("member remove " + second.name());
        cluster.giveUp(second);
    }

    private void restore(LocalCluster cluster, ClusterNode node) {
        Path backup = directory.resolve("backup.json");
        assertThat(json(0, "snapshot")).hasSize(1);
        assertThat(column("backup " + backup, "positions")).containsExactly("2");
        assertThat(column("verify " + backup, "positions")).containsExactly("2");
        change("offsets set -g billing -t orders --queue 0 --offset 7");
        node.kill();

        assertThat(json(0, "dump-log " + node.data())).isNotEmpty();
        assertThat(json(0, "recover --config " + Commands.settings(node))).isNotEmpty();
        change("restore " + backup + " --replace --config " + Commands.settings(node));
        node.start();
        cluster.awaitFollows(node);
        assertThat(offsets("billing")).containsExactly("100", "100");
    }

    private List<String> offsets(String group) {
        return column("offsets get -g " + group, "offset");
    }

    private JsonNode change(String command) {
        JsonNode rows = json(0, command + " --execute");
        assertThat(rows.findValuesAsText("outcome")).as(command).containsOnly("applied");
        return rows;
    }

    private List<String> column(String command, String name) {
        JsonNode rows = json(0, command);
        assertThat(rows.findValues(name)).as("%s in %s", name, rows).isNotEmpty();
        return rows.findValuesAsText(name);
    }

    private JsonNode json(int exitCode, String command) {
        try {
            return new JsonMapper().readTree(run(exitCode, command + " --output json"));
        } catch (IOException e) {
            throw new UncheckedIOException(command, e);
        }
    }

    private String run(int exitCode, String command) {
        visited.add(command);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Terminal terminal = new Terminal(
                new PrintWriter(out, true), new PrintWriter(err, true), false, Map.of("TIDEMARK_SERVERS", servers));
        assertThat(TidemarkMain.run(terminal, command.split(" ", -1)))
                .as("%s: %s%s", command, out, err)
                .isEqualTo(exitCode);
        return out.toString();
    }
}
