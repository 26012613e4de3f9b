package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's address is silent, or the lookup of its name hangs. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // shorter than a wait for that node
class VanishedNodeTest {

    @AutoClose
    private final TableNode node = new TableNode().with("", "orders", "billing", 0, 100);

    @AutoClose
    private final TableNode gone = new TableNode();

    @TempDir
    Path directory;

    @BeforeEach
    void vanish() throws IOException {
        gone.vanish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"member list", "offsets get --group billing --broker broker-a"})
    void commandPassesOverTheNode(String command) {
        CommandRun result = run(command + " --answer-timeout 100" + servers());

        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @Test
    void commandFollowsTheElectionWhileASurvivorStillNamesTheNode() {
        node.namesLeaderOnce(gone.address());

        assertThat(node.run("member list --answer-timeout 100").exitCode()).isZero();
    }

    @Test
    void statusShowsTheNodeWithoutWaitingForTheTimeout() {
        CommandRun result = run("cluster status --answer-timeout 31" + servers());

        assertThat(result.out()).contains("NO RESPONSE", "LEADER");
    }

    @Test
    void snapshotDoesNotWaitForTheNodeASecondTime() {
        CommandRun result = run("snapshot --output csv --answer-timeout 20" + servers());

        // The connect timeout would say after how long.
        assertThat(result.out()).contains("cannot connect to " + gone.address() + " (timed out)");
        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(node.requests(RequestCode.WRITE_SNAPSHOT)).isOne();
    }

    @Test
    void processExitsWhileALookupHangs() throws Exception {
        CommandRun result = runWithHangingLookups("member list --answer-timeout 100 --server tm1:1," + node.address());

        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster status -o wide", "brokers list", "member list"})
    void hangingLookupIsNotBlamedOnTheNode(String command) throws Exception {
        CommandRun result = runWithHangingLookups(command + " --answer-timeout 1 --server tm1:1");

        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(result.out() + result.err())
                .contains("name lookup timed out")
                .doesNotContain("overloaded", "a node runs there", "DOWN");
    }

    private String servers() {
        return " --server " + gone.address() + "," + node.address();
    }

    /** Runs the command in a JVM whose hosts file is a pipe without a writer. */
    private CommandRun runWithHangingLookups(String line) throws Exception {
        Path hosts = directory.resolve("hosts");
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        assertThat(new ProcessBuilder("mkfifo", hosts.toString()).start().waitFor())
                .isZero();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                TidemarkMain.class.getName()));
        command.addAll(List.of(line.split(" ", -1)));
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            return new CommandRun(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }
}
