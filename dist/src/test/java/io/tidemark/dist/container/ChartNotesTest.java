package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notes of an upgrade, which give the command that repairs a failed first installation. */
class ChartNotesTest {

    private static final String BOOTSTRAP = "tidemark cluster form --execute";

    @TempDir
    Path directory;

    private Path chart;

    /** "helm template" prints no notes, so they become the only object of a copy, with a kind that the API below has. */
    @BeforeEach
    void copyChart() throws IOException {
        Tools.assumeInstalled("helm");
        chart = directory.resolve("chart");
        Tools.run("cp", "-R", Release.CHART, chart.toString());
        Tools.run("find", chart.resolve("templates").toString(), "-name", "*.yaml", "-delete");
        Files.writeString(chart.resolve("templates/notes.yaml"), """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: notes}
                text: {{ include "tidemark/templates/NOTES.txt" . | toJson }}
                """);
    }

    /** The stand-in for kubectl fails once, as "kubectl exec" does until the new pod runs. */
    @Test
    void theCommandReplacesThePodsWaitsForOneAndBootstrapsOnce() throws IOException {
        String notes = notes("--is-upgrade");
        assertThat(notes).contains("kubectl delete pod", "lost its data");
        String command = notes.substring(notes.indexOf("kubectl delete pod")).split("\n\n", -1)[0];
        String kubectl = """
                sleep() { :; }
                calls=0
                kubectl() { echo "$*"; calls=$((calls + 1)); [ $calls != 2 ]; }
                """;

        assertThat(Tools.run("sh", "-c", kubectl + command).lines())
                .containsExactly(
                        "delete pod --namespace default --selector app.kubernetes.io/name=tidemark,"
                                + "app.kubernetes.io/instance=tidemark,app.kubernetes.io/component=node",
                        "exec --namespace default tidemark-0 -- true",
                        "exec --namespace default tidemark-0 -- true",
                        "exec --namespace default tidemark-0 -- " + BOOTSTRAP + " --timeout 600");
    }

    @Test
    void neitherAnInstallationNorMaintenanceOffersTheCommand() {
        assertThat(notes()).doesNotContain(BOOTSTRAP);
        assertThat(notes("--is-upgrade", "--set=maintenance=true")).doesNotContain(BOOTSTRAP);
    }

    @Test
    void anUpgradeOffersTheCommandOnlyIfNoPodIsReady() throws IOException {
        assertThat(notesOfUpgrade("{\"replicas\":3}")).contains(BOOTSTRAP);
        assertThat(notesOfUpgrade("{\"replicas\":3,\"readyReplicas\":2}")).doesNotContain(BOOTSTRAP, "delete");
    }

    private String notes(String... options) {
        return Release.renderChart(chart, options)
                .only("StatefulSet")
                .path("text")
                .asText();
    }

    /** Renders against a stand-in for Kubernetes's API, whose StatefulSet has this status. */
    private String notesOfUpgrade(String status) throws IOException {
        Map<String, String> resources = Map.of(
                "/version",
                "{\"major\":\"1\",\"minor\":\"30\",\"gitVersion\":\"v1.30.0\"}",
                "/api",
                "{\"versions\":[]}",
                "/apis",
                """
                {"groups":[{"name":"apps","versions":[{"groupVersion":"apps/v1","version":"v1"}]}]}""",
                "/apis/apps/v1",
                """
                {"groupVersion":"apps/v1","resources":[{"name":"statefulsets","kind":"StatefulSet","namespaced":true}]}""",
                "/apis/apps/v1/namespaces/default/statefulsets/tidemark",
                "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"status\":" + status + "}");
        HttpServer api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        resources.forEach((path, json) -> api.createContext(path, exchange -> {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }));
        api.start();
        try {
            Path config = Files.writeString(directory.resolve("kubeconfig"), """
                    current-context: test
                    contexts: [{name: test, context: {cluster: test}}]
                    clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                    """.formatted(
                            api.getAddress().getPort()));
            return notes("--is-upgrade", "--dry-run=server", "--disable-openapi-validation", "--kubeconfig=" + config);
        } finally {
            api.stop(0);
        }
    }
}
