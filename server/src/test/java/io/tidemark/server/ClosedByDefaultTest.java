package io.tidemark.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.server.StoreFactory.OpenStore;
import io.tidemark.testkit.OwnThread;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a starting node opens to others. Its store is a stand-in, so the Raft port is never bound. */
class ClosedByDefaultTest {

    private static final String OPS = "ops.secretKey=secret-of-ops-account\nops.*@*=ADMIN\n";
    private static final String LOGIN =
            "Authorization: Basic " + Base64.getEncoder().encodeToString("ops:secret-of-ops-account".getBytes(UTF_8));

    @TempDir
    Path directory;

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final CompletableFuture<String> outcome = new CompletableFuture<>();
    private final NodeProcess node = new NodeProcess(
            (settings, host) -> {
                outcome.complete("serving");
                return new OpenStore(new StartingStore("n1", host.troubles(), Runnable::run), () -> {});
            },
            new StopDeadline(Duration.ofMinutes(1), Duration.ofMinutes(1), code -> outcome.complete("halted")),
            new PrintStream(errors, true, UTF_8));

    private int httpPort;

    @AfterEach
    void stopNode() {
        node.stop();
    }

    @Test
    void openRaftPortStopsTheStart() throws Exception {
        assertThat(start("raftListenAddress=0.0.0.0")).isEqualTo("BAD_SETTINGS");
        assertThat(errors.toString(UTF_8))
                .contains("the Raft port at 0.0.0.0", "tls.raft.enable=false", "allowAnyoneToChangeOffsets=true");
    }

    @Test
    void oneSettingAllowsAnOpenPort() throws Exception {
        assertThat(start("raftListenAddress=0.0.0.0\nallowAnyoneToChangeOffsets=true"))
                .isEqualTo("serving");
    }

    /** The address belongs to no host, so a node that wrongly went on would fail to bind it. */
    @ParameterizedTest
    @ValueSource(strings = {"", "anonymous.orders@*=COMMIT", "anonymous.*@*=ADMIN"})
    void openClientPortStopsTheStart(String anonymous) throws Exception {
        String accounts = anonymous.isEmpty() ? "" : accounts(OPS + anonymous);

        assertThat(start("listenAddress=192.0.2.1\n" + accounts)).isEqualTo("BAD_SETTINGS");
        assertThat(errors.toString(UTF_8)).contains("listenAddress=192.0.2.1", "allowAnyoneToChangeOffsets=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "httpAuthentication=true"})
    void accountsApplyToHttpExceptToTheHealthChecks(String setting) throws Exception {
        assertThat(start(accounts(OPS) + setting)).isEqualTo("serving");

        for (String path : List.of("/", "/metrics", "/api/v1/settings", "/api/v1/history")) {
            assertThat(get(path, "localhost")).as(path).startsWith("HTTP/1.1 401");
        }
        assertThat(get("/api/v1/settings", "localhost", LOGIN)).startsWith("HTTP/1.1 200");
        assertThat(get("/health/live", "localhost")).startsWith("HTTP/1.1 200");
    }

    @Test
    void accountsCannotBeTurnedOffForHttp() throws Exception {
        assertThat(start(accounts(OPS) + "httpAuthentication=false")).isEqualTo("BAD_SETTINGS");
        assertThat(errors.toString(UTF_8)).contains("httpAuthentication=false", "anonymous.*@*=GET");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutALoginOnlyOwnAndConfiguredNamesAreServed(boolean anonymousAccount) throws Exception {
        String accounts = anonymousAccount ? accounts(OPS + "anonymous.*@*=GET") : "";
        assertThat(start(accounts + "advertisedAddress=tm1.example:7911\nhttpHostNames=a.example, Offsets.example"))
                .isEqualTo("serving");

        String own = InetAddress.getLocalHost().getHostName();
        for (String host : List.of("tm1.example:7913", "offsets.example.", "a.example", "10.1.2.3", "localhost", own)) {
            assertThat(get("/api/v1/settings", host)).as(host).startsWith("HTTP/1.1 200");
        }
        assertThat(get("/api/v1/settings", "rebound.example:10923"))
                .startsWith("HTTP/1.1 403")
                .contains("rebound.example", "httpHostNames");
        assertThat(get("/health/live", "balancer.example")).startsWith("HTTP/1.1 200");
    }

    @Test
    void loginIsServedUnderAnyName() throws Exception {
        assertThat(start(accounts(OPS))).isEqualTo("serving");

        assertThat(get("/api/v1/settings", "ingress.example")).startsWith("HTTP/1.1 401");
        assertThat(get("/api/v1/settings", "ingress.example", LOGIN)).startsWith("HTTP/1.1 200");
    }

    private String accounts(String text) throws IOException {
        return "accountsPath=" + Files.writeString(directory.resolve("accounts.conf"), text) + "\n";
    }

    /** Returns "serving", or the name of the exit code. */
    private String start(String settings) throws Exception {
        httpPort = new FreePorts().next("127.0.0.1");
        Path config = Files.writeString(
                directory.resolve("tidemark.conf"), """
                nodeId=n1
                members=n1=127.0.0.1:10912
                storePathRootDir=%s
                listenPort=0
                httpPort=%d
                %s
                """.formatted(directory.resolve("data"), httpPort, settings));
        var unused = OwnThread.supply(() -> node.run(List.of("--config", config.toString())))
                .thenAccept(code -> outcome.complete(code.name()));
        return outcome.get(20, TimeUnit.SECONDS);
    }

    private String get(String path, String host, String... headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
            String request = "GET " + path + " HTTP/1.1\r\nConnection: close\r\nHost: " + host + "\r\n"
                    + String.join("", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
