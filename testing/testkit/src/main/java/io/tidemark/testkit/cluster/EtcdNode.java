package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.testkit.Requirement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One etcd 3.4 process, and a client of its v3 API as JSON over HTTP, which needs no further library. The run's thread starts
 * it and injects faults; any thread may send requests.
 */
public final class EtcdNode {

    private static final JsonMapper JSON = new JsonMapper();

    /** The timeout that Tidemark's clients have in the same rounds. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private static final int OK = 200;

    private final String name;
    private final String clientUrl;
    private final String peerUrl;
    private final Path directory;
    private final List<String> prefix;
    private final HttpClient http;
    private volatile @Nullable Process process;

    /**
     * Creates a node without starting it.
     *
     * @param prefix a wrapper command that execs etcd, such as {@code ip netns exec NAME}
     * @param directory used by this node alone
     */
    public EtcdNode(
            String name,
            String clientAddress,
            String peerAddress,
            Path directory,
            List<String> prefix,
            HttpClient http) {
        this.name = name;
        this.clientUrl = "http://" + clientAddress;
        this.peerUrl = "http://" + peerAddress;
        this.directory = directory;
        this.prefix = List.copyOf(prefix);
        this.http = http;
    }

    /** Returns the version of the etcd on the PATH, or empty if there is none. */
    public static Optional<String> version() {
        if (!Requirement.ETCD.isMet()) {
            return Optional.empty();
        }
        String output = EndedProgram.of(List.of("etcd", "--version")).said();
        return output.lines().findFirst().map(line -> line.replace("etcd Version: ", ""));
    }

    /** Returns the URL for clients. */
    public String clientUrl() {
        return clientUrl;
    }

    /** Returns the node's entry in {@code --initial-cluster}. */
    public String member() {
        return name + "=" + peerUrl;
    }

    /**
     * Starts the process without waiting for it.
     *
     * @param members all members of the cluster
     * @param options command-line options other than names, paths and addresses
     */
    public void start(String members, List<String> options) throws IOException {
        Files.createDirectories(directory);
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                "etcd", "--name", name, "--data-dir", directory.resolve("data").toString()));
        command.addAll(List.of("--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl));
        command.addAll(List.of("--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl));
        command.addAll(List.of("--initial-cluster", members));
        command.addAll(options);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("console.log").toFile()))
                .start();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() throws InterruptedException {
        Process running = running();
        running.destroyForcibly();
        int code = running.waitFor();
        if (code != ClusterNode.KILLED) {
            throw new IllegalStateException(name + " exited on its own with code " + code);
        }
    }

    /** Sends SIGSTOP. */
    public void pause() {
        Signals.send("STOP", running());
    }

    /** Sends SIGCONT. */
    public void resume() {
        Signals.send("CONT", running());
    }

    /** Ends it, if it runs. */
    public void end() {
        Process present = process;
        if (present != null) {
            present.destroyForcibly().onExit().join();
        }
    }

    /**
     * Puts a value, and returns once a majority of the nodes has it.
     *
     * @throws IOException after a rejection or a timeout; the put may still be applied
     */
    public void put(String key, long value) throws IOException {
        put(key, value, RESPONSE_TIMEOUT);
    }

    /** As {@link #put(String, long)}, with another timeout. */
    public void put(String key, long value, Duration timeout) throws IOException {
        call("/v3/kv/put", Map.of("key", base64(key), "value", base64(Long.toString(value))), timeout);
    }

    /** Reads a value, linearizably. */
    public void get(String key) throws IOException {
        call("/v3/kv/range", Map.of("key", base64(key)), RESPONSE_TIMEOUT);
    }

    /** Returns whether the node reports being leader, or empty if it does not respond or knows no leader. */
    public Optional<Boolean> leads() {
        try {
            JsonNode status = call("/v3/maintenance/status", Map.of(), STATUS_TIMEOUT);
            String leader = status.path("leader").asText("0");
            return leader.equals("0")
                    ? Optional.empty()
                    : Optional.of(leader.equals(
                            status.path("header").path("member_id").asText()));
        } catch (IOException e) {
            return Optional.empty(); // the node is down or still starting
        }
    }

    /** Waits until it knows a leader. */
    public void awaitFollows() {
        await(name + " knows a leader").atMost(ClusterNode.PATIENCE).until(() -> leads().isPresent());
    }

    private JsonNode call(String path, Map<String, String> body, Duration timeout) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(clientUrl + path))
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .build();
        try {
            HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != OK) {
                throw new IOException(name + ": " + response.statusCode() + " " + new String(response.body(), UTF_8));
            }
            return JSON.readTree(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted while " + name + " was asked", e));
        }
    }

    private Process running() {
        Process present = process;
        if (present == null || !present.isAlive()) {
            throw new IllegalStateException(name + " is not running");
        }
        return present;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return name;
    }
}
