package io.tidemark.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.server.http.HttpTestClient;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real Prometheus that reads the metrics of nodes each second and watches the alerts of conf/monitoring. */
final class Prometheus implements AutoCloseable {

    /** The name of the job that reads the nodes. */
    static final String JOB = "tidemark";

    private static final String HOST = "127.0.0.1";

    private final JavaProcess process;
    private final HttpTestClient client;

    private Prometheus(JavaProcess process, int port) {
        this.process = process;
        this.client = new HttpTestClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /**
     * Starts it with a directory of its own; its alerts fire at once, and not after the time that they wait.
     *
     * @param authority that the nodes' certificates for HTTP come from
     */
    static Prometheus watching(List<ClusterNode> nodes, Path authority, Path directory) throws IOException {
        Files.createDirectories(directory);
        String alerts = Files.readString(Path.of("..", "conf", "monitoring", "alerts.yml"));
        Files.writeString(directory.resolve("alerts.yml"), alerts.replaceAll("for: \\w+", "for: 0s"));
        Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [alerts.yml]
                scrape_configs:
                  - job_name: %s
                    scheme: https
                    tls_config: {ca_file: '%s'}
                    static_configs:
                      - targets: [%s]
                """.formatted(
                JOB,
                authority,
                nodes.stream().map(node -> "'" + node.httpAddress() + "'").collect(joining(", "))));
        int port = new FreePorts().next(HOST);
        ProcessBuilder command = new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + HOST + ":" + port);
        return new Prometheus(JavaProcess.start(directory, command), port);
    }

    /** Waits until it has scraped this many nodes. */
    void awaitTargets(int count) {
        await("Prometheus reads " + count + " nodes")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class) // it does not listen yet
                .until(() -> {
                    int up = 0;
                    for (JsonNode target : client.json("/api/v1/targets").at("/data/activeTargets")) {
                        up += target.get("health").asText().equals("up") ? 1 : 0;
                    }
                    return up == count;
                });
    }

    /** Waits until a query finds something. */
    void awaitData(String query) {
        String path = "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8);
        await("Prometheus has data for " + query)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> !client.json(path).at("/data/result").isEmpty());
    }

    /** Waits until an alert about this node fires. */
    void awaitAlert(String name, ClusterNode node) {
        await(name + " fires for " + node).atMost(ClusterNode.PATIENCE).until(() -> {
            for (JsonNode alert : client.json("/api/v1/alerts").at("/data/alerts")) {
                if (alert.at("/labels/alertname").asText().equals(name)
                        && alert.at("/labels/instance")
                                .asText()
                                .equals(node.httpAddress().toString())
                        && alert.get("state").asText().equals("firing")) {
                    return true;
                }
            }
            return false;
        });
    }

    void assertEveryRuleEvaluates() throws Exception {
        JsonNode rules = client.json("/api/v1/rules");
        assertThat(rules.findValuesAsText("health"))
                .as("errors: %s", rules.findValuesAsText("lastError"))
                .containsOnly("ok");
    }

    @Override
    public void close() {
        process.close();
    }
}
