package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bin/server --check}, as a process. No node connects to an address here; they are only bound. */
@Tag("slow")
class StartCheckTest {
    @TempDir
    Path directory;

    private final Map<String, Object> settings = new LinkedHashMap<>();

    @BeforeEach
    void configure() throws IOException {
        FreePorts ports = new FreePorts();
        settings.put("nodeId", "n1");
        settings.put("members", "n1=127.0.0.1:" + ports.next("127.0.0.1"));
        settings.put("listenPort", ports.next("127.0.0.1"));
        settings.put("httpPort", ports.next("127.0.0.1"));
        settings.put("storePathRootDir", directory.resolve("data"));
    }

    @Test
    void usableSettingsPassInSilenceAndCreateNothing() throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), "anonymous.*@*=GET\n");
        assertThat(accounts.toFile().setReadable(false, false)
                        && accounts.toFile().setReadable(true))
                .isTrue();
        IdentityFiles own = CertificateAuthority.create(directory.resolve("ca"))
                .issue("n1", "IP:127.0.0.1")
                .own();
        settings.put("accountsPath", accounts);
        settings.put("tls.server.mode", "enforcing");
        settings.put("tls.server.certPath", own.certificate());
        settings.put("tls.server.keyPath", own.key());

        assertThat(check()).isEqualTo(new EndedProgram(0, ""));
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        accountsPath      | DIR/missing   | no such file
        accountsPath      | DIR/file      | file:1: a.secretKey, expected 16 or more
        storePathRootDir  | DIR/file/data | file is not a directory
        logPath           | DIR/file      | file is not a directory
        listenAddress     | node.invalid  | listenAddress=node.invalid
        httpAddress       | 192.0.2.1     | httpAddress=192.0.2.1
        raftListenAddress | 192.0.2.1     | not an address of this host
        httpPort          | PORT          | need different ports
        raftListenPort    | PORT          | need different ports
        """)
    void aSettingThatWouldStopTheStartFails(String key, String value, String message) throws Exception {
        Files.writeString(directory.resolve("file"), "a.secretKey=short\n");
        settings.put("allowAnyoneToChangeOffsets", true);
        settings.put(key, value.replace("DIR", directory.toString()).replace("PORT", "" + settings.get("listenPort")));

        EndedProgram check = check();

        assertThat(check.said()).contains(message);
        assertThat(check.code()).isEqualTo(2);
    }

    @Test
    void aRunningNodePassesButAnotherNodeIdForItsDataFails() throws Exception {
        Path output = Files.createDirectory(directory.resolve("output"));
        try (JavaProcess node = JavaProcess.start(
                output, List.of("-Xmx256m", Main.class.getName(), "--form", "--config", write().toString()))) {
            node.await("the node has its identity", () -> Files.exists(directory.resolve("data/identity")));
            assertThat(check()).isEqualTo(new EndedProgram(0, ""));
        }
        settings.put("nodeId", "n2");
        settings.put("members", String.valueOf(settings.get("members")).replace("n1", "n2"));

        EndedProgram check = check();

        assertThat(check.said()).contains("n1", "n2");
        assertThat(check.code()).isEqualTo(2);
    }

    @Test
    void aNewLogPathFailsUntilTheLogIsMoved() throws Exception {
        Path log = Files.createDirectories(directory.resolve("data/raft/log"));
        Files.writeString(log.resolve("CURRENT"), "");
        settings.put("logPath", Files.createDirectory(directory.resolve("fast")));

        EndedProgram check = check();
        assertThat(check.said()).contains("move " + log);
        assertThat(check.code()).isEqualTo(2);

        Files.move(log, directory.resolve("fast/log"));
        assertThat(check()).isEqualTo(new EndedProgram(0, ""));
    }

    @Test
    void settingsOfAnotherHostPassWithWarningsUnlessTheyAreInvalid() throws Exception {
        settings.put("members", "n1=192.0.2.1:7912");
        settings.put("listenAddress", "192.0.2.1");
        EndedProgram open = check();
        assertThat(open.said()).contains("could change offsets");
        assertThat(open.code()).isEqualTo(2);

        settings.put("allowAnyoneToChangeOffsets", true);
        EndedProgram check = check();
        assertThat(check.said()).contains("warning: cannot listen on listenAddress", "does not seem to be the node's");
        assertThat(check.code()).isZero();

        settings.put("positionsMax", "many");
        assertThat(check().code()).isEqualTo(2);
    }

    @Test
    void addressOfAnotherHostFailsWhereTheNodeHasItsData() throws Exception {
        settings.put("members", "n1=192.0.2.1:7912");
        settings.put("allowAnyoneToChangeOffsets", true);
        Files.createDirectories(directory.resolve("data/raft/log"));

        assertThat(check().code()).isEqualTo(2);
    }

    private Path write() throws IOException {
        return Files.write(
                directory.resolve("n1.conf"),
                settings.entrySet().stream().map(String::valueOf).toList());
    }

    private EndedProgram check() throws IOException, InterruptedException {
        try (JavaProcess process = JavaProcess.start(
                Files.createTempDirectory(directory, "check"),
                List.of("-XX:TieredStopAtLevel=1", Main.class.getName(), "--check", write().toString()))) {
            return new EndedProgram(process.awaitExit(), String.join("\n", process.printed()));
        }
    }
}
