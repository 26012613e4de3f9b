package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.server.http.HttpTestClient;
import io.tidemark.testkit.cluster.Browser;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.InstalledProgram;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.CertificateAuthority;
import io.tidemark.testkit.wire.RawClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests monitoring: over HTTP, and with a real Prometheus and a browser if both are installed. */
@Tag("slow")
class MonitoredClusterTest {

    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    /** One of each node: a new one for each look keeps its connection open, and a node has places for 32. */
    private final Map<ServerAddress, HttpTestClient> clients = new HashMap<>();

    private HttpTestClient http(ClusterNode node) {
        return clients.computeIfAbsent(
                node.httpAddress(),
                address -> new HttpTestClient(new InetSocketAddress(address.host(), address.port())));
    }

    private void awaitReady(ClusterNode node, boolean ready) {
        await(node + " ready=" + ready)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> http(node).get("/health/ready").statusCode() == (ready ? 200 : 503));
    }

    @Test
    void killedNodeIsReportedAndTheLastNodeIsLiveButNotReady() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        ClusterNode first = cluster.node("n1");
        first.startForming();
        first.awaitStatus();
        assertThat(http(first).get("/health/live").statusCode()).isEqualTo(200);
        await("the others are missed")
                .atMost(ClusterNode.PATIENCE)
                .untilAsserted(
                        () -> assertThat(http(first).json("/health/ready").toString())
                                .startsWith("{\"ready\":false,\"why\":\"the node is starting")
                                .contains("no response yet from"));
        cluster.others(first).forEach(ClusterNode::startForming);
        ClusterNode leader = cluster.awaitAllFollow();
        cluster.nodes().forEach(node -> awaitReady(node, true));
        try (TidemarkConnection connection = leader.connect()) {
            connection.commit(new Position(KEY, 42));
        }
        assertThat(http(leader).get("/metrics").body())
                .contains("\ntidemark_commits_total 1.0\n", "\ntidemark_leader 1.0\n", "\ntidemark_positions 1.0\n")
                .contains("\ntidemark_stalled_followers 0.0\n");

        ClusterNode killed = cluster.others(leader).get(0);
        killed.kill();
        for (ClusterNode witness : cluster.others(killed)) {
            awaitMember(witness, killed, "\"reachable\":false");
            assertThat(http(witness).get("/health/ready").statusCode()).isEqualTo(200);
        }

        requireStallIsReported(cluster, killed);

        cluster.awaitLeader().kill();
        ClusterNode last = cluster.runningNodes().get(0);
        awaitReady(last, false);
        assertThat(http(last).get("/health/live").statusCode()).isEqualTo(200);
        assertThat(http(last).json("/api/v1/groups?consistency=stale").get("groups"))
                .hasSize(1);
    }

    /** Leaves a member that is down one commit behind, which is far below any lag threshold. */
    private void requireStallIsReported(LocalCluster cluster, ClusterNode down) throws Exception {
        try (TidemarkClient client = cluster.client()) {
            long unused = Patience.untilResponse(() -> client.commit(new Position(KEY, 43)));
        }
        String warning = "followers [" + down + "] are behind and have made no progress";
        await(down + " is reported as stalled").atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
            ClusterNode leader = cluster.awaitLeader();
            assertThat(http(leader).get("/metrics").body()).contains("\ntidemark_stalled_followers 1.0\n");
            assertThat(leader.awaitStatus().trouble()).anyMatch(line -> line.contains(warning));
            assertThat(leader.output()).contains(warning);
        });
    }

    @Test
    void aKilledLeaderIsSeenOnTheWebPageAndFiresAnAlertAlsoOverTls() throws Exception {
        assumeTrue(new InstalledProgram("prometheus").isThere(), "Prometheus is not on the PATH: no alert is tried");
        assumeTrue(Browser.isInstalled(), Browser.NOT_INSTALLED);
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        TlsFiles certificate = authority.issue("nodes", "IP:127.0.0.1");
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("tls.http.enable", "true");
        cluster.set("tls.http.certPath", certificate.own().certificate().toString());
        cluster.set("tls.http.keyPath", certificate.own().key().toString());
        ClusterNode leader = cluster.form();
        ClusterNode witness = cluster.others(leader).get(0);
        try (Prometheus prometheus =
                        Prometheus.watching(cluster.nodes(), authority.certificate(), directory.resolve("prometheus"));
                Browser browser = Browser.open()) {
            browser.show(URI.create("https://" + witness.httpAddress() + "/#view=cluster"));
            browser.awaitText("#headline", "offsets can be saved");
            awaitLeaderOn(browser, cluster, cluster.nodes());
            prometheus.awaitTargets(3);
            long token = claimBroker(leader);
            awaitDataInEveryPanel(prometheus, leader, token);
            browser.awaitText("#verdict-brokers", "to fix now");

            leader.kill();
            browser.awaitText("#verdict[data-level=warning] #verdict-groups", "1 stalled group");
            browser.awaitText("#findings", leader + " is not responding");
            awaitLeaderOn(browser, cluster, cluster.others(leader));
            prometheus.awaitAlert("TidemarkNodeDown", leader);

            // The broker has stopped reporting.
            prometheus.awaitData("tidemark_group_unknown_seconds");
            for (String alert : List.of("Stalled", "DeadLetters", "MessagesExpired")) {
                prometheus.awaitData("ALERTS{alertname='TidemarkGroup%s', group='billing'}".formatted(alert));
            }
            prometheus.assertEveryRuleEvaluates();
        }
    }

    /** Returns the token. */
    private static long claimBroker(ClusterNode node) throws Exception {
        ExtFields claim = ExtFields.builder()
                .add("bname", "broker-b")
                .add("previousToken", 0)
                .add("epoch", 1)
                .add("owner", "10.0.0.8:10911")
                .add("session", 1)
                .build();
        try (TidemarkConnection connection = node.connect()) {
            connection.commit(new Position(PositionKey.of("broker-b", "orders", "billing", 0), 42));
        }
        return call(node, RequestCode.CLAIM_BROKER, claim, new byte[0]).requireLong("revision");
    }

    private static void reportStalledGroup(ClusterNode node, long token) throws Exception {
        Backlog stuck = new Backlog(0, 42, false, false, 60_000, 60_000, 0, 0);
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of("orders", List.of(new QueueReportBody.Queue(0, 0, 50))),
                Map.of("orders@billing", new LaggingRow(60_000, List.of(stuck))),
                new QueueDetails(
                        false,
                        Map.of(),
                        Map.of("billing", new QueueDetails.Group(1, 30, 6)),
                        Map.of(
                                "orders@billing",
                                List.of(new QueueDetails.Position(
                                        0, 7, new QueueDetails.Client("billing-1", "10.0.0.9:4000")))),
                        Map.of(),
                        Map.of(),
                        Map.of()));
        ExtFields fields = new ReportQueuesRequestHeader("broker-b", token, System.currentTimeMillis()).toFields();
        call(node, RequestCode.REPORT_QUEUES, fields, report.encode());
    }

    /** Reports a master, and a slave whose standby state lags. */
    private static void reportMembers(ClusterNode node, long token) throws Exception {
        Forecast master = new Forecast(Verdict.PROTECTED, "", "", "", "master", token, -1, -1, -1, List.of());
        Forecast slave =
                new Forecast(Verdict.UNPROTECTED, "lagging", "It lags.", "", "slave", 0, 9_000, 600, 600, List.of());
        List<MemberReport.Peer> peers = List.of(new MemberReport.Peer("link", true, 60_000));
        long sequence = System.currentTimeMillis();
        for (MemberReport report : List.of(
                new MemberReport(
                        "10.0.0.8:10911",
                        1,
                        sequence,
                        false,
                        "full",
                        "",
                        "",
                        master,
                        "",
                        peers,
                        List.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()),
                new MemberReport(
                        "10.0.0.9:10911",
                        2,
                        sequence,
                        false,
                        "full",
                        "",
                        "",
                        slave,
                        "link",
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()))) {
            call(node, RequestCode.REPORT_MEMBER, ExtFields.of("bname", "broker-b"), report.encode());
        }
    }

    private static ExtFields call(ClusterNode node, int code, ExtFields fields, byte[] body) throws Exception {
        try (RawClient client = RawClient.connect(node.address())) {
            RemotingCommand response = client.call(
                    RemotingCommand.request(code, 1, fields.with(FieldName.VERSION, BuildVersion.CURRENT), body));
            assertThat(response.code()).as(response.remark()).isZero();
            return response.extFields();
        }
    }

    /** Of the Grafana board, but for those that show only what is amiss, and garbage collections, of which there may be none yet. */
    private static void awaitDataInEveryPanel(Prometheus prometheus, ClusterNode node, long token) throws Exception {
        JsonNode board = new JsonMapper()
                .readTree(Path.of("..", "conf", "monitoring", "grafana-dashboard.json")
                        .toFile());
        for (JsonNode expression : board.findValues("expr")) {
            String query = expression
                    .asText()
                    .replace("$job", Prometheus.JOB)
                    .replace("$namespace", "")
                    .replace("$group", "billing")
                    .replace("$broker", "broker-b")
                    .replace("$__range", "1m")
                    .replace("$__rate_interval", "4s")
                    .replaceFirst(" > 0$", "");
            if (!query.contains("jvm_gc_pause")) {
                reportStalledGroup(node, token); // a report expires
                reportMembers(node, token);
                prometheus.awaitData(query);
            }
        }
    }

    /** Waits until the page names the leader; which one that is may change meanwhile. */
    private static void awaitLeaderOn(Browser browser, LocalCluster cluster, List<ClusterNode> running) {
        await("the page names the leader")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> browser.text("#cluster-standing")
                        .startsWith(cluster.awaitLeaderAmong(running) + " is the leader"));
    }

    private void awaitMember(ClusterNode witness, ClusterNode member, String shown) {
        await(witness + " shows " + member + " as " + shown)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> {
                    for (JsonNode one : http(witness).json("/api/v1/cluster").get("members")) {
                        if (one.get("name").asText().equals(member.name())) {
                            return one.toString().contains(shown);
                        }
                    }
                    return false;
                });
    }
}
