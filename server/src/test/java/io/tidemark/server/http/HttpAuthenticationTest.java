package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.metrics.NodeMetrics;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.LocalRequests;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.table.Claimant;
import io.tidemark.testkit.cluster.Browser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP port of a node with accounts. */
class HttpAuthenticationTest {

    private static final String ACCOUNTS = """
            billing.secretKey=secret-of-billing-account
            billing.*@billing=COMMIT
            narrow.secretKey=secret-of-narrow-account
            narrow.orders@billing=GET
            auditor.secretKey=secret-of-auditor-account
            auditor.*@*=GET
            auditor.*@payroll=DENY
            ops.secretKey=secret:with:colons-of-ops
            ops.*@*=ADMIN
            """;

    private static final String BILLING = basic("billing:secret-of-billing-account");
    private static final String OPS = basic("ops:secret:with:colons-of-ops");

    @TempDir
    Path directory;

    final NodeMetrics metrics = new NodeMetrics(Duration.ZERO);
    AccessControl access;
    ServedStore served;
    HttpListener listener;
    HttpTestClient client;

    @BeforeEach
    void listen() throws Exception {
        access = AccessControl.by(Files.writeString(directory.resolve("accounts.conf"), ACCOUNTS), new Troubles());
        served = ServedStore.withAccess(access);
        RemotingCommand commit = served.commitBatch(CommitOffsetsBody.builder()
                .add("", "orders", "billing", 0, 4711)
                .add("", "wages", "payroll", 0, 1));
        RemotingCommand signed = new RequestSigner("secret:with:colons-of-ops").sign(commit, "ops");
        assertThat(served.connect().call(signed).code()).isZero();

        LocalRequests requests = served.listener.localRequests();
        Map<String, HttpResource> resources = new HashMap<>(PageResources.all());
        resources.putAll(ApiResources.of(served.store, requests, List.of(), () -> 0, () -> "", "broker-a"));
        metrics.watchGroups(served.lag);
        resources.putAll(metrics.resources(served.store, access));
        for (String path : List.of("/health/live", "/health/ready")) {
            resources.put(path, (request, reply) -> reply.json(200, Map.of()));
        }
        listener = HttpListener.start(
                new HttpSettings("127.0.0.1", 0, Optional.empty(), List.of()),
                resources,
                HttpAuthentication.byAccounts(requests),
                new Troubles());
        client = new HttpTestClient(listener.address());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
        metrics.close();
        served.close();
    }

    @Test
    void metricsNameGroupsOnlyToAnAccountThatMayListThem() throws Exception {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        served.store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "10.0.0.7:10911", 1, false)));
        QueueReportBody report =
                new QueueReportBody(false, Map.of("wages", List.of(new QueueReportBody.Queue(0, 0, 9))), Map.of());
        assertThat(served.lag
                        .report("", served.store.claims().get(0).token(), 1, report.encode())
                        .join())
                .isEmpty();
        served.lag.sample();

        assertThat(client.get("/metrics", OPS).body()).contains("tidemark_group_lag_messages{group=\"payroll\"} 8");
        for (String account : List.of(BILLING, basic("auditor:secret-of-auditor-account"))) {
            assertThat(client.get("/metrics", account).body())
                    .contains("tidemark_groups_omitted 1")
                    .doesNotContain("payroll");
        }
    }

    @Test
    void everyPathButTheHealthChecksNeedsAnAccount() throws Exception {
        for (String path : List.of(
                "/",
                "/page/page.js",
                "/metrics",
                "/api/v1/cluster",
                "/api/v1/settings",
                "/api/v1/snapshots",
                "/api/v1/groups",
                "/api/v1/groups/billing")) {
            HttpResponse<String> response = client.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(401);
            assertThat(response.headers().firstValue("WWW-Authenticate").orElse(""))
                    .startsWith("Basic realm=");
            assertThat(client.get(path, OPS).statusCode()).as(path).isEqualTo(200);
        }
        assertThat(client.get("/health/live").statusCode()).isEqualTo(200);
        assertThat(client.get("/health/ready").statusCode()).isEqualTo(200);
        assertThat(client.get("/health/live/../../api/v1/groups").statusCode()).isEqualTo(401);
    }

    @Test
    void accountReadsTheGroupsThatItMayReadOnTheClientPort() throws Exception {
        assertThat(client.get("/api/v1/groups/billing", BILLING).body()).contains("\"offset\":4711");
        assertForbidden("/api/v1/groups/payroll", BILLING, "account=billing lacks the permission GET for *@payroll");
        assertForbidden("/api/v1/groups/absent", BILLING, "GET for *@absent");
        assertForbidden("/api/v1/groups?search=billing", BILLING, "GET for *@*");
        assertForbidden("/api/v1/groups/billing", basic("narrow:secret-of-narrow-account"), "GET for *@billing");

        String auditor = basic("auditor:secret-of-auditor-account");
        assertThat(client.get("/api/v1/groups/billing", auditor).statusCode()).isEqualTo(200);
        assertForbidden("/api/v1/groups/payroll", auditor, "DENY");
        assertForbidden("/api/v1/groups", auditor, "DENY");
    }

    @Test
    void lagHistoryAndBookmarksNeedThePermissionsOfTheirRequests() throws Exception {
        for (String path : List.of(
                "/api/v1/lag/%s",
                "/api/v1/history/%s",
                "/api/v1/samples/%s",
                "/api/v1/as-of/%s?revision=1",
                "/api/v1/bookmarks?consumerGroup=%s")) {
            assertThat(client.get(path.formatted("billing")).statusCode())
                    .as(path)
                    .isEqualTo(401);
            assertForbidden(path.formatted("payroll"), BILLING, "GET for *@payroll");
            assertThat(client.get(path.formatted("billing"), BILLING).statusCode())
                    .as(path)
                    .isEqualTo(200);
        }
        assertForbidden("/api/v1/lag", BILLING, "GET for *@*");
        assertForbidden("/api/v1/bookmarks", BILLING, "GET for *@*");
        assertForbidden("/api/v1/brokers/history/broker-a", BILLING, "GET for *@*");
    }

    @Test
    void wrongAndMalformedCredentialsAreRejectedEvenIfAnonymousMayRead() throws Exception {
        replaceAccounts(ACCOUNTS + "anonymous.*@*=GET\n");

        for (String authorization : List.of(
                basic("billing:wrong"),
                basic("nobody:secret-of-billing-account"),
                basic("anonymous:x"),
                basic("billing:"),
                basic(":x"),
                basic("billing"),
                basic("x".repeat(20_000) + ":x"),
                "Basic !!!",
                "Basic",
                "Bearer token")) {
            assertThat(client.get("/api/v1/groups/billing", authorization).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void clientWithoutCredentialsHasThePermissionsOfAnonymous() throws Exception {
        replaceAccounts(ACCOUNTS + "anonymous.*@billing=GET\n");

        assertThat(client.get("/api/v1/groups/billing").statusCode()).isEqualTo(200);
        assertThat(client.get("/api/v1/groups/payroll").statusCode()).isEqualTo(401);
    }

    @Test
    void changedSecretKeyAppliesWithoutARestart() throws Exception {
        assertThat(client.get("/api/v1/cluster", BILLING).statusCode()).isEqualTo(200);

        replaceAccounts(ACCOUNTS.replace("secret-of-billing-account", "new-secret-of-billing-account"));

        assertThat(client.get("/api/v1/cluster", BILLING).statusCode()).isEqualTo(401);
    }

    @Test
    void rejectionsAreAuditedWithoutTheSecretKey() throws Exception {
        try (CapturedLog audit = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            client.get("/", basic("billing:mistyped-secret"));
            client.get("/api/v1/groups/payroll", BILLING);

            await().untilAsserted(() -> {
                served.listener.writeLog();
                assertThat(String.join("\n", audit.lines()))
                        .contains("AccessKey=billing", "\"address\":\"127.0.0.1\"", "GET for *@payroll")
                        .doesNotContain("mistyped-secret", "secret-of");
            });
        }
    }

    @Test
    @Tag("system")
    void pageOpensAGroupByNameForAnAccountThatMayNotListGroups() throws Exception {
        assumeTrue(Browser.isInstalled(), Browser.NOT_INSTALLED);
        try (Browser browser = Browser.open()) {
            browser.show(URI.create("http://billing:secret-of-billing-account@127.0.0.1:"
                    + listener.address().getPort() + "/#view=groups"));
            browser.awaitText("#groups", "may not list all groups");
            browser.type("/billing");
            browser.awaitText("#groups .pages", "Open billing");
            browser.type("\uE015\uE007"); // Down, Enter
            browser.awaitText("#group", "4,711");
        }
    }

    private void assertForbidden(String path, String authorization, String why) throws Exception {
        HttpResponse<String> response = client.get(path, authorization);
        assertThat(response.statusCode()).as(path).isEqualTo(403);
        assertThat(response.body()).contains(why);
    }

    private void replaceAccounts(String accounts) throws IOException {
        Files.writeString(directory.resolve("accounts.conf"), accounts);
        access.refresh();
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }
}
