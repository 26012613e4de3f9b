package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A stand-in for Kubernetes's API that serves the objects of the namespace "default" to the chart's lookups. */
final class KubernetesApi implements AutoCloseable {

    private static final Map<String, List<String>> KINDS = Map.of(
            "v1", List.of("ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount"),
            "rbac.authorization.k8s.io/v1", List.of("Role", "RoleBinding"),
            "apps/v1", List.of("StatefulSet"),
            "batch/v1", List.of("CronJob", "Job"),
            "policy/v1", List.of("PodDisruptionBudget"),
            "monitoring.coreos.com/v1", List.of("ServiceMonitor"));

    /** The response bodies by path. */
    private final Map<String, String> resources = new ConcurrentHashMap<>();

    private final HttpServer api;
    private final Path config;

    KubernetesApi(Path directory) throws IOException {
        describeKinds();
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            String found = path.endsWith("/statefulsets") ? statefulSets(path) : resources.get(path);
            byte[] body = (found == null ? "{}" : found).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(found == null ? 404 : 200, body.length);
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

    private void describeKinds() {
        List<String> groups = new ArrayList<>();
        KINDS.forEach((version, kinds) -> {
            if (version.contains("/")) {
                groups.add("{\"name\":\"%s\",\"versions\":[{\"groupVersion\":\"%s\",\"version\":\"v1\"}]}"
                        .formatted(version.replace("/v1", ""), version));
            }
            String list = kinds.stream()
                    .map(kind -> "{\"name\":\"%s\",\"kind\":\"%s\",\"namespaced\":true}".formatted(plural(kind), kind))
                    .collect(joining(","));
            resources.put(root(version), "{\"groupVersion\":\"%s\",\"resources\":[%s]}".formatted(version, list));
        });
        resources.put("/version", "{\"major\":\"1\",\"minor\":\"30\",\"gitVersion\":\"v1.30.0\"}");
        resources.put("/api", "{\"versions\":[\"v1\"]}");
        resources.put("/apis", "{\"groups\":[" + String.join(",", groups) + "]}");
    }

    private String statefulSets(String path) {
        return resources.entrySet().stream()
                .filter(resource -> resource.getKey().startsWith(path + "/"))
                .map(Map.Entry::getValue)
                .collect(joining(",", "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSetList\",\"items\":[", "]}"));
    }

    private static String root(String version) {
        return (version.contains("/") ? "/apis/" : "/api/") + version;
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    void put(JsonNode object) {
        resources.put(
                "%s/namespaces/default/%s/%s"
                        .formatted(
                                root(object.path("apiVersion").asText()),
                                plural(object.path("kind").asText()),
                                object.at("/metadata/name").asText()),
                object.toString());
    }

    void delete(String kind, String name) {
        if (!resources.keySet().removeIf(path -> path.endsWith("/" + plural(kind) + "/" + name))) {
            throw new AssertionError("there is no " + kind + " " + name);
        }
    }

    /** Renders a chart against this API, as "helm install" does, or "helm upgrade" with the option --is-upgrade. */
    EndedProgram render(Path chart, String... options) {
        List<String> command = Release.plainCommand(chart, options);
        command.addAll(List.of(
                "--dry-run=server", "--take-ownership", "--disable-openapi-validation", "--kubeconfig=" + config));
        ProcessBuilder helm = new ProcessBuilder(command).redirectErrorStream(true);
        helm.environment().put("KUBECACHEDIR", config.resolveSibling("cache").toString());
        return EndedProgram.of(helm, "");
    }

    /** Returns a Secret, or the missing node. */
    JsonNode secret(String name) {
        String found = resources.get("/api/v1/namespaces/default/secrets/" + name);
        return found == null ? MissingNode.getInstance() : Tools.json(found);
    }

    /** Renders the chart, runs its Job for the Secrets, and stores its objects. The result has the written Secrets instead of that Job. */
    Release apply(String... options) {
        Map<Boolean, List<JsonNode>> parts =
                Tools.manifests(render(Path.of(Release.CHART), options).requireSuccess()).stream()
                        .collect(partitioningBy(
                                object -> object.at("/metadata/name").asText().endsWith("-secrets")));
        List<JsonNode> objects = new ArrayList<>(parts.getOrDefault(false, List.of()));
        Release hooks = new Release(parts.getOrDefault(true, List.of()));
        try {
            if (!hooks.objects().isEmpty()) {
                objects.addAll(new SecretsJob(this, hooks, config.resolveSibling(".")).run());
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError("cannot run the Job for the Secrets", e);
        }
        objects.forEach(this::put);
        return new Release(objects);
    }

    @Override
    public void close() {
        api.stop(0);
    }
}
