package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.version.BuildVersion;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables that the image's entry point reads itself. */
class ServerScriptTest {

    private static final String SERVER = Tools.PROJECT.resolve("scripts/server").toString();

    @TempDir
    Path directory;

    @TempDir
    Path console;

    @ParameterizedTest
    @CsvSource({"TIDEMARK_HEAP=25%, 1073741824", "TIDEMARK_HEAP=1g, 1073741824", "TIDEMARK_HEAP=, 536870912"})
    void theHeapIsASizeOrAShareOfTheMemoryLimit(String variable, long bytes) {
        EndedProgram server = server(variable, "TIDEMARK_JAVA_OPTS=-XX:MaxRAM=4g -XX:+PrintCommandLineFlags -version");

        assertThat(server.said()).contains("-XX:MaxHeapSize=" + bytes + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "'', -XX:+UseG1GC",
        "-XX:+UseParallelGC, -XX:+UseParallelGC",
        "-XX:+UseContainerSupport -XX:MaxGCPauseMillis=50, -XX:+UseG1GC"
    })
    void aSmallMachineUsesG1UnlessAnotherCollectorIsChosen(String option, String collector) {
        EndedProgram server = server(
                "TIDEMARK_HEAP=512m",
                "TIDEMARK_JAVA_OPTS=" + option + " -XX:ActiveProcessorCount=1 -XX:+PrintCommandLineFlags -version");

        assertThat(server.code()).isZero();
        assertThat(server.said()).contains(collector);
    }

    @ParameterizedTest
    @CsvSource({"TIDEMARK_HEAP=100%", "TIDEMARK_HEAP=2Gi", "TIDEMARK_LOGS=json"})
    void anInvalidVariableIsNamedBeforeAnythingIsCreated(String variable) {
        EndedProgram server = server(variable);

        assertThat(server.code()).isEqualTo(2);
        assertThat(server.said()).contains(variable + ", expected");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void otherUsersCanReadNeitherTheDataNorTheLogs() throws IOException {
        Path oldLogs = Files.createDirectory(directory.resolve("logs"));
        Files.setPosixFilePermissions(oldLogs, PosixFilePermissions.fromString("rwxr-xr-x"));
        FreePorts ports = new FreePorts();
        ProcessBuilder node = new ProcessBuilder("sh", "-c", "umask 0; exec \"$0\" --form", SERVER);
        node.environment()
                .putAll(Map.of(
                        "TIDEMARK_STORE_PATH_ROOT_DIR",
                        directory.toString(),
                        "TIDEMARK_NODE_ID",
                        "n1",
                        "TIDEMARK_MEMBERS",
                        "n1=127.0.0.1:" + ports.next("127.0.0.1"),
                        "TIDEMARK_LISTEN_PORT",
                        "" + ports.next("127.0.0.1"),
                        "TIDEMARK_HTTP_PORT",
                        "" + ports.next("127.0.0.1"),
                        "TIDEMARK_CACHE_DIR",
                        "off"));

        try (JavaProcess process = JavaProcess.start(console, node)) {
            process.await("the first vote", () -> Files.exists(directory.resolve("raft/meta/raft-meta")));
        }

        try (Stream<Path> files = Files.walk(directory).skip(1)) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as("%s", file)
                            .endsWith("---"));
        }
    }

    @Test
    void aMissingSettingIsNamedAsItsVariable() {
        EndedProgram server = server("TIDEMARK_LOGS=stdout");

        assertThat(server.code()).isEqualTo(2);
        assertThat(server.said()).contains("TIDEMARK_NODE_ID: nodeId is missing");
    }

    @Test
    void printsItsVersionWithoutCreatingAnything() {
        EndedProgram server = EndedProgram.of(List.of("env", "TIDEMARK_DIR=" + directory, SERVER, "--version"));

        assertThat(server).isEqualTo(new EndedProgram(0, "tidemark " + BuildVersion.CURRENT));
        assertThat(directory).isEmptyDirectory();
    }

    private EndedProgram server(String... variables) {
        List<String> command = new ArrayList<>(List.of("env", "TIDEMARK_STORE_PATH_ROOT_DIR=" + directory));
        command.addAll(List.of(variables));
        command.add(SERVER);
        return EndedProgram.of(command);
    }
}
