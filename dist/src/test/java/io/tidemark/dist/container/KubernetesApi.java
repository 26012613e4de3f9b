package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A stand-in for Kubernetes's API that has one object, the StatefulSet "tidemark", for the chart's lookups. */
final class KubernetesApi implements AutoCloseable {

    private final HttpServer api;
    private final Path config;

    KubernetesApi(Path directory, String statefulSet) throws IOException {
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
                "/apis/apps/v1/namespaces/default/statefulsets",
                "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSetList\",\"items\":[" + statefulSet + "]}",
                "/apis/apps/v1/namespaces/default/statefulsets/tidemark",
                statefulSet);
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            byte[] body = resources.getOrDefault(path, "{}").getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(resources.containsKey(path) ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        config = Files.writeString(
                directory.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test}}]
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                """.formatted(api.getAddress().getPort()));
        api.start();
    }

    /** Returns the options that make "helm template" render an upgrade against this API. */
    String[] upgrade(String... options) {
        return Stream.concat(
                        Stream.of(
                                "--is-upgrade",
                                "--dry-run=server",
                                "--disable-openapi-validation",
                                "--kubeconfig=" + config),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        api.stop(0);
    }
}
