package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Runs the chart's Job for the Secrets as a kubelet would, against an HTTPS server that grants only the Job's Role. Used once. */
final class SecretsJob {
    private final KubernetesApi api;
    private final Release hooks;
    private final Path pod;
    private final List<JsonNode> written = new CopyOnWriteArrayList<>();

    SecretsJob(KubernetesApi api, Release hooks, Path directory) throws IOException {
        this.api = api;
        this.hooks = hooks;
        this.pod = Files.createTempDirectory(directory, "pod");
    }

    /** Returns the Secrets that the Job has written. */
    List<JsonNode> run() throws IOException, GeneralSecurityException {
        mount();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls()));
        server.createContext("/api/v1/namespaces/default/secrets", exchange -> {
            exchange.sendResponseHeaders(write(exchange), -1);
            exchange.close();
        });
        server.start();
        try {
            List<String> command = new ArrayList<>();
            for (String part : List.of("command", "args")) {
                Tools.strings(hooks.container("Job").path(part)).forEach(word -> command.add(word.replace("$$", "$")));
            }
            ProcessBuilder job =
                    new ProcessBuilder(command).directory(pod.toFile()).redirectErrorStream(true);
            job.environment().putAll(hooks.environment("Job", "pod"));
            job.environment().put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
            job.environment()
                    .put("KUBERNETES_SERVICE_PORT", "" + server.getAddress().getPort());
            String log = EndedProgram.of(job, "").requireSuccess();
            if (!log.lines().allMatch(line -> line.matches("Wrote the Secret [-a-z]+\\."))) {
                throw new AssertionError("the Job has printed more than the names of Secrets: " + log);
            }
            return written;
        } finally {
            server.stop(0);
        }
    }

    private void mount() throws IOException {
        for (JsonNode volume : hooks.pod("Job").path("volumes")) {
            Path mounted = Files.createDirectory(pod.resolve(volume.path("name").asText()));
            List<String> items = volume.findValuesAsText("key");
            for (Map.Entry<String, JsonNode> file : api.secret(
                            volume.at("/secret/secretName").asText())
                    .path("data")
                    .properties()) {
                if (items.isEmpty() || items.contains(file.getKey())) {
                    Files.write(
                            mounted.resolve(file.getKey()),
                            Base64.getDecoder().decode(file.getValue().asText()));
                }
            }
        }
        Files.writeString(pod.resolve("api/token"), "token");
    }

    private SSLContext tls() throws IOException, GeneralSecurityException {
        EndedProgram.in(pod, List.of("sh", "-ec", """
                        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=api \\
                            -addext subjectAltName=IP:127.0.0.1 -keyout key -out api/ca.crt
                        openssl pkcs12 -export -inkey key -in api/ca.crt -passout pass:test -out store""")).requireSuccess();
        char[] password = "test".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(pod.resolve("store").toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private int write(HttpExchange exchange) throws IOException {
        JsonNode secret = Tools.json(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String name = secret.at("/metadata/name").asText();
        JsonNode present = api.secret(name);
        if (exchange.getRequestMethod().equals("POST")) {
            if (!present.isMissingNode()) {
                return 409;
            }
        } else if (Tools.strings(hooks.only("Role").findPath("resourceNames")).contains(name)) {
            present.path("data").forEachEntry(((ObjectNode) secret.path("data"))::putIfAbsent);
        } else {
            return 403;
        }
        api.put(secret);
        written.add(secret);
        return present.isMissingNode() ? 201 : 200;
    }
}
