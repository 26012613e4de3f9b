package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.version.BuildVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterCommandTest {

    private static final String NOBODY = "127.0.0.1:1";

    @AutoClose
    private final TableNode node = new TableNode().with("", "orders", "billing", 0, 100);

    @Test
    void statusShowsRespondingSilentAndUnqueriedNodes() {
        CommandRun result = run("cluster status -o wide --server " + node.address() + "," + NOBODY);

        assertThat(result.exitCode()).isZero();
        assertThat(result.rows())
                .satisfiesExactly(
                        heading -> assertThat(heading)
                                .isEqualTo("NAME ROLE CLIENT TERM APPLIED POSITIONS TABLE HASH VERSION TROUBLE"),
                        leader -> assertThat(leader)
                                .isEqualTo("n1 LEADER " + node.address() + " 2 100 1 00000000000000ff "
                                        + BuildVersion.CURRENT),
                        down -> assertThat(down).startsWith(NOBODY + " DOWN " + NOBODY + " - - - - "),
                        unheard ->
                                assertThat(unheard).startsWith("n2 UNHEARD - ").contains("127.0.0.1:3"));
        assertThat(result.err()).contains("n1 leads cluster uuid");
    }

    @Test
    void statusFailsWhileNoWriteCanSucceed() {
        node.warnsOf("the log's disk is filling up");
        assertThat(node.run("cluster status").exitCode()).isZero();

        node.warnsOf("full (code=log-full)");
        assertNothingCanBeCommitted("full on node n1");

        // Each of the two voters is needed for a majority.
        node.warnsOf("stalled (code=log-stalled)");
        assertNothingCanBeCommitted("none is stored on n1");
        node.warnsOf("behind (code=followers-stalled nodes=n2)");
        assertNothingCanBeCommitted("none is stored on n2");
    }

    private void assertNothingCanBeCommitted(String why) {
        CommandRun result = node.run("cluster status -o json");
        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err())
                .containsIgnoringCase("nothing can be committed")
                .contains(why, "Brokers keep serving their consumers, but no failover is protected");
    }

    @Test
    void statusWithOneAddressQueriesTheOtherMembers() throws IOException {
        try (TableNode other = new TableNode()) {
            other.runsVersion("7.1.0");
            node.knowsOtherAt(other.address());

            assertThat(node.run("cluster status -o wide").rows().get(2))
                    .endsWith(other.address() + " 2 100 0 00000000000000ff 7.1.0");
        }
    }

    @Test
    void statusWithOneAddressShowsAStoppedMemberAsDown() {
        node.knowsOtherAt(NOBODY);

        assertThat(node.run("cluster status -o wide").rows())
                .hasSize(3)
                .last()
                .asString()
                .startsWith("n2 DOWN " + NOBODY);
    }

    @Test
    void statusWarnsWhenNoFurtherNodeMayFail() {
        node.knowsOtherAt(NOBODY);

        assertThat(node.run("cluster status").err()).contains("Only 1 of the 2 voting nodes", "Restart no other node");
        assertThat(node.run("status").out()).contains("Only 1 of the 2 voting nodes");
    }

    @Test
    void statusShowsADownNodeOnceWhenPeersKnowItsAddress() {
        node.knowsOtherAt(NOBODY);
        CommandRun result = run("cluster status -o wide --server " + node.address() + "," + NOBODY);

        assertThat(result.rows()).hasSize(3).last().asString().startsWith("n2 DOWN " + NOBODY + " - - - - ");
    }

    @Test
    void statusNamesADownNodeAsTheCommandLineDoes() {
        CommandRun result = run("cluster status --output json --server n1=" + node.address() + ",n2=" + NOBODY);

        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .hasSize(4)
                .satisfies(lines -> assertThat(lines.get(2))
                        .contains("\"name\":\"n2\",\"role\":\"DOWN\",\"client\":\"" + NOBODY + "\""));
    }

    @Test
    void statusShowsTheVersionOfEachNodeThatReportsOne() throws IOException {
        node.runsVersion("7.1.0");
        try (TableNode old = new TableNode()) {
            old.runsVersion("");
            String command = "cluster status --server " + node.address() + "," + old.address();

            assertThat(run(command + " -o wide").rows().get(1)).endsWith("00000000000000ff 7.1.0");
            assertThat(run(command + " --output csv").out().lines())
                    .startsWith(
                            "name,role,client,term,applied,positions,tableHash,trouble,version",
                            "n1,LEADER," + node.address() + ",2,100,1,00000000000000ff,,7.1.0",
                            "n1,LEADER," + old.address() + ",2,100,0,00000000000000ff,,");
        }
    }

    @Test
    void statusIsUnavailableWhenNoNodeResponds() {
        CommandRun result = run("cluster status --answer-timeout 1 --server " + NOBODY);

        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(result.err()).contains("no node reported its status").doesNotContain("TIDEMARK_SERVERS");
    }

    /** The delay is above the client's default limits for a status (1 s) and for silence (2 s). */
    @Test
    void statusWaitsForASlowNodeAsLongAsTheResponseTimeoutAllows() {
        node.reportsStatusAfter(Duration.ofMillis(2_500));

        assertThat(node.run("cluster status --answer-timeout 60").out()).contains("LEADER");
        CommandRun late = node.run("cluster status --answer-timeout 1");
        assertThat(late.out())
                .contains("NO RESPONSE", "did not respond in time")
                .doesNotContain("DOWN");
        assertThat(late.err()).contains("1 node did not respond in time").doesNotContain("--server");
        assertThat(late.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void longResponseTimeoutLetsOtherCommandsFindASlowNode() {
        node.reportsStatusAfter(Duration.ofMillis(1_200));

        assertThat(node.run("groups list --answer-timeout 30").out()).contains("billing");
    }

    /** Consumers that ask such a node skip what they have not read. */
    @Test
    void statusReportsABrokerNameThatDiffersFromTheLeaders() throws IOException {
        try (TableNode other = new TableNode()) {
            other.isToldAnotherBrokerName("broker-b");
            CommandRun result = run("cluster status -o wide --server " + node.address() + "," + other.address());

            assertThat(result.rows())
                    .anySatisfy(row -> assertThat(row)
                            .contains(other.address(), "brokerName=broker-b here, but broker-a on the leader"));
        }
    }

    @Test
    void snapshotAsksEveryNodeAndPrintsTheRevision() {
        CommandRun result = node.run("snapshot --output csv");

        assertThat(result)
                .isEqualTo(new CommandRun(0, "name,client,revision,problem\nn1," + node.address() + ",100,\n", ""));
        assertThat(node.requests(RequestCode.WRITE_SNAPSHOT)).isEqualTo(1);
        assertThat(node.run("snapshot n1").exitCode()).isZero();
    }

    @Test
    void rejectedSnapshotIsReported() {
        node.fail(RequestCode.WRITE_SNAPSHOT, 0, ErrorKind.REFUSED);
        CommandRun result = node.run("snapshot");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.out()).contains("as the test wants");
    }

    @Test
    void snapshotReportsADownNodeByItsCommandLineName() {
        CommandRun result = run("snapshot n2 --output csv --server n1=" + node.address() + ",n2=" + NOBODY);

        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(result.out()).contains("\nn2," + NOBODY + ",,").contains("cannot connect");
        assertThat(node.requests(RequestCode.WRITE_SNAPSHOT)).isZero();
    }

    @Test
    void snapshotOfAnUnknownNodeIsRejected() {
        CommandRun result = node.run("snapshot n7");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("no node n7").contains("--server");
        assertThat(node.requests(RequestCode.WRITE_SNAPSHOT)).isZero();
    }

    @Test
    void serversComeFromTheEnvironmentWhenNoneIsNamed() {
        Map<String, String> environment = Map.of("TIDEMARK_SERVERS", NOBODY + ", " + node.address());
        assertThat(run(environment, "groups list --output csv").out()).contains("billing,1,1,1");
        assertThat(run(environment, "cluster status -o wide").rows()).hasSize(4);
        assertThat(run(Map.of("TIDEMARK_SERVERS", NOBODY), "groups list --output csv --server " + node.address())
                        .out())
                .contains("billing,1,1,1");
    }

    @Test
    void serverDefaultsToLocalhost() {
        assertThat(run("cluster status --answer-timeout 1").out()).contains("127.0.0.1:10921");
        assertThat(run("groups list --help").out()).contains("TIDEMARK_SERVERS").contains("127.0.0.1:10921");
    }
}
