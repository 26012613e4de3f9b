package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client with the oldest supported Netty, Jackson and SLF4J. An application's versions replace the client's. */
@Tag("system")
class OldestLibrariesTest {

    private static final Path LIBRARIES = Path.of("target", "oldest-libraries");

    @TempDir
    Path directory;

    @Test
    void anApplicationWorksOverTls() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(directory.resolve("authority"));
        TlsSettings tls = new TlsSettings(true, authority.issue("node", "IP:127.0.0.1"), ClientAuth.NONE);
        try (ServedStore served = new ServedStore(ServedStore.withTls(ServedStore.defaults(), tls))) {
            EndedProgram application = EndedProgram.of(List.of(
                    tool("java"),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    classPath(ClientApplication.class, TidemarkClient.class, Position.class),
                    ClientApplication.class.getName(),
                    "127.0.0.1:" + served.listener.address().getPort(),
                    authority.certificate().toString()));

            assertThat(application.requireSuccess().lines())
                    .contains("offset 42", "groups 1", "status true", "brokers []", "JSON header 14");
        }
    }

    /** Finds calls of newer methods on the paths that the application does not take. */
    @Test
    void theClientCompiles() throws Exception {
        List<String> javac = new ArrayList<>(List.of(tool("javac"), "-J-XX:TieredStopAtLevel=1", "-encoding", "UTF-8"));
        javac.addAll(List.of("-d", directory.toString(), "-cp", classPath(Position.class, Nullable.class)));
        try (Stream<Path> files = Files.walk(Path.of("../client/src/main/java"))) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(javac::add);
        }

        EndedProgram compiler = EndedProgram.of(javac);

        assertThat(compiler.code()).as(compiler.said()).isZero();
    }

    @Test
    void theManualStatesTheirVersions() throws Exception {
        String manual = Files.readString(Path.of("../docs/using/java-client.md"));

        assertThat(LIBRARIES.toFile().list())
                .isNotEmpty()
                .allSatisfy(jar ->
                        assertThat(manual).contains("| " + jar.replaceAll("^[a-z4-]+-|([.]Final)?[.]jar$", "") + " |"));
    }

    private static String classPath(Class<?>... others) throws URISyntaxException {
        List<String> entries = new ArrayList<>(List.of(LIBRARIES.toAbsolutePath() + "/*"));
        for (Class<?> other : others) {
            entries.add(Path.of(other.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }
}
