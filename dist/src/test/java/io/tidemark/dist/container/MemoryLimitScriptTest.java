package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts under mock cgroup files, in a mount namespace of their own, with a JVM that misses the limit. */
class MemoryLimitScriptTest {

    private static final String UNIT = "/site.slice/tidemark@n1.service";
    private static final String JVM = "JAVA_TOOL_OPTIONS=-XX:-UseContainerSupport -XX:+PrintCommandLineFlags";
    private static final List<String> UNSHARE = List.of("env", "unshare", "--map-root-user", "--mount");

    @TempDir
    Path directory;

    @BeforeEach
    void needsNamespaces() throws IOException {
        Files.createDirectory(directory.resolve("cgroup"));
        assumeTrue(run("0::/", "true").isGood(), "cannot mount in a namespace");
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max",
        "0::" + UNIT + ", " + UNIT + "/memory.max",
        "0::" + UNIT + ", site.slice/memory.max",
        "4:memory:" + UNIT + ", memory" + UNIT + "/memory.limit_in_bytes",
        "'4:cpu,memory:" + UNIT + "', memory/site.slice/memory.limit_in_bytes",
        "4:memory:/docker/not-mounted, memory/memory.limit_in_bytes"
    })
    void theHeapIsAShareOfTheLimitOfAContainerUnitOrSlice(String membership, String file) throws IOException {
        limit(file, 1024L << 20);

        assertThat(server(membership, "25%").said()).contains(heap(256));
    }

    @Test
    void theLowestLimitApplies() throws IOException {
        limit("memory.max", 4096L << 20);
        limit("site.slice/memory.max", 1024L << 20);
        limit(UNIT + "/memory.max", "max");
        limit("other.slice/memory.max", 1 << 20);

        assertThat(server("0::" + UNIT, "25%").said()).contains(heap(256));
    }

    @ParameterizedTest
    @CsvSource({"9223372036854771712", "900000000000000000"})
    void aLimitAboveTheHostsMemoryIsNone(String bytes) throws IOException {
        String unlimited = server("4:memory:/", "25%").said();
        limit("memory/memory.limit_in_bytes", bytes);

        assertThat(server("4:memory:/", "25%").said()).isEqualTo(unlimited);
    }

    @ParameterizedTest
    @CsvSource({"0::/, memory.max", "0::" + UNIT + ", " + UNIT + "/memory.max"})
    void aNodeStartsUnderATightLimitAndWarnsInItsLogAndStatus(String membership, String file) throws IOException {
        limit(file, 700L << 20);
        FreePorts ports = new FreePorts();
        int port = ports.next("127.0.0.1");
        List<String> node = inCgroup(
                membership,
                JVM,
                "TIDEMARK_STORE_PATH_ROOT_DIR=" + directory.resolve("data"),
                "TIDEMARK_NODE_ID=n1",
                "TIDEMARK_MEMBERS=n1=127.0.0.1:" + ports.next("127.0.0.1"),
                "TIDEMARK_LISTEN_PORT=" + port,
                "TIDEMARK_HTTP_PORT=" + ports.next("127.0.0.1"),
                "TIDEMARK_HEAP=512m",
                "TIDEMARK_CACHE_DIR=off",
                script("server"),
                "--form");
        List<String> status =
                List.of(script("tidemark"), "cluster", "status", "--output", "json", "--server", "127.0.0.1:" + port);
        String warning = "the memory limit of 700 MiB is too low for TIDEMARK_HEAP=512m";

        try (JavaProcess process = JavaProcess.start(directory, new ProcessBuilder(node))) {
            process.await("a leader", () -> EndedProgram.of(status).isGood());

            assertThat(EndedProgram.of(status).said()).contains(warning);
            assertThat(process.printed()).anyMatch(line -> line.contains("WARN") && line.contains(warning));
        }
    }

    @ParameterizedTest
    @CsvSource({"64, 35%, 2", "95, 512m, 2", "128, 35%, 0", "256, 512m, 0", "1024, 90%, 0", "2048, 2g, 0"})
    void onlyALimitInWhichAnEmptyNodeCannotRunIsRejected(long limitMib, String heap, int code) throws IOException {
        limit("memory.max", limitMib << 20);

        EndedProgram server = server("0::/", heap);

        assertThat(server.code()).isEqualTo(code);
        assertThat(server.said().contains("too low even for an empty node")).isEqualTo(code == 2);
    }

    @Test
    void theCommandLineFollowsTheLimitToo() throws IOException {
        limit("memory.max", 1024L << 20);

        assertThat(run("0::/", JVM, script("tidemark"), "--version").said()).contains(heap(768));
    }

    /** JDK 26 deprecates the option (JDK-8369347), and a later JVM will not start with it. */
    @Test
    void theLimitIsNotPassedAsMaxRam() throws IOException {
        limit("memory.max", 1024L << 20);

        assertThat(server("0::/", "25%").said()).doesNotContain("-XX:MaxRAM=");
        assertThat(run("0::/", JVM, script("tidemark"), "--version").said()).doesNotContain("-XX:MaxRAM=");
    }

    private static String heap(long mib) {
        return "-XX:MaxHeapSize=" + (mib << 20) + " ";
    }

    private void limit(String file, Object bytes) throws IOException {
        Path path = Path.of(directory.toString(), "cgroup", file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, bytes + "\n");
    }

    private EndedProgram server(String membership, String heap) throws IOException {
        return run(
                membership,
                JVM,
                "TIDEMARK_STORE_PATH_ROOT_DIR=" + directory,
                "TIDEMARK_HEAP=" + heap,
                "TIDEMARK_JAVA_OPTS=-version",
                script("server"));
    }

    private static String script(String name) {
        return Tools.PROJECT.resolve("scripts").resolve(name).toString();
    }

    private EndedProgram run(String membership, String... arguments) throws IOException {
        return EndedProgram.in(directory, inCgroup(membership, arguments));
    }

    private List<String> inCgroup(String membership, String... arguments) throws IOException {
        Files.writeString(directory.resolve("membership"), "5:pids:/other.slice\n" + membership + "\n");
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(List.of(
                "sh",
                "-c",
                "mount --bind cgroup /sys/fs/cgroup && mount --bind membership /proc/$$/cgroup && exec env \"$@\"",
                "-"));
        command.addAll(List.of(arguments));
        return command;
    }
}
