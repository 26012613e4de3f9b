package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/cluster} against a stand-in for a node. */
@Tag("system")
class ClusterScriptTest {

    private static final String LOOPBACK = "127.0.0.1";

    @TempDir
    Path directory;

    /**
     * Listens on a port and holds so much memory that its exit takes a while. The kernel clears a process's command line,
     * then frees its memory, and only then closes its sockets.
     */
    static final class SlowToExit {

        private SlowToExit() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket socket =
                    new ServerSocket(Integer.parseInt(arguments[0]), 1, InetAddress.getLoopbackAddress())) {
                System.out.println("listening on " + socket.getLocalPort());
                System.exit(System.in.read());
            }
        }
    }

    @Test
    void killReturnsOnlyWhenThePortIsFree() throws Exception {
        Path node = Files.createDirectories(directory.toRealPath().resolve("n1"));
        Files.writeString(directory.resolve("cluster.conf"), "nodes=1\nbasePort=10911\n");
        int port = new FreePorts().next(LOOPBACK);
        try (JavaProcess standIn = startStandIn(port, node)) {
            standIn.await("the stand-in listens", () -> standIn.printed().contains("listening on " + port));
            Files.writeString(node.resolve("server.pid"), standIn.process().pid() + "\n");

            EndedProgram kill = EndedProgram.of(List.of("../scripts/cluster", "kill", "--dir", directory.toString()));

            assertThat(FreePorts.isFree(LOOPBACK, port)).as("the port is free").isTrue();
            assertThat(kill).isEqualTo(new EndedProgram(0, "n1 killed"));
        }
    }

    @Test
    void nodesInheritNoSettingsFromTheEnvironment(@TempDir Path installation) throws Exception {
        // A package whose server only prints its environment. The real server's jar is built after the tests.
        Files.createDirectory(installation.resolve("lib"));
        Path bin = Files.createDirectory(installation.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("lib"), Path.of("../scripts/lib").toRealPath());
        Path cluster = Files.copy(Path.of("../scripts/cluster"), bin.resolve("cluster"));
        Path server = Files.writeString(bin.resolve("server"), "#!/bin/sh\nenv | grep ^TIDEMARK_\nexit 1\n");
        assertThat(server.toFile().setExecutable(true)).isTrue();

        EndedProgram start = EndedProgram.of(List.of(
                "env",
                "TIDEMARK_HEAP=64m",
                "TIDEMARK_NODE_ID=other",
                "TIDEMARK_LOGS=stdout",
                cluster.toString(),
                "start",
                "--nodes=1",
                "--base-port=" + (new FreePorts().nextRange(LOOPBACK, 3) - 10),
                "--dir=" + directory));

        assertThat(start.said()).contains("TIDEMARK_HEAP=64m").doesNotContain("TIDEMARK_NODE_ID", "TIDEMARK_LOGS");
    }

    /** The script recognizes a node by the path of its settings file in its command line. */
    private static JavaProcess startStandIn(int port, Path node) {
        return JavaProcess.start(
                node,
                Path.of("target", "test-classes").toAbsolutePath().toString(),
                List.of(
                        "-Xms1g",
                        "-Xmx1g",
                        "-XX:+AlwaysPreTouch",
                        SlowToExit.class.getName(),
                        Integer.toString(port),
                        node.resolve("tidemark.conf").toString()));
    }
}
