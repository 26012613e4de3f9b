package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.client.ScriptedNode;
import io.tidemark.client.ScriptedNode.Behaviour;
import io.tidemark.core.protocol.AddMemberRequestHeader;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.MemberResponseHeader;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.version.BuildVersion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code member} and {@code leader} with scripted nodes. */
class MemberCommandTest {

    @AutoClose
    private final Leader leader = new Leader();

    @Test
    void listAsksTheLeaderThatAFollowerNames() throws IOException {
        try (ScriptedNode follower = new ScriptedNode(leader::respond)) {
            CommandRun result = run("member list --server " + follower.address());

            assertThat(result.exitCode()).isZero();
            assertThat(result.rows())
                    .containsExactly("NAME RAFT MEMBER AS", "n1 127.0.0.1:2 voter, leader", "n2 127.0.0.1:3 learner");
            assertThat(leader.changes()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "member add n3=h:4      | n1 127.0.0.1:2 voter, leader voter, leader | n2 127.0.0.1:3 learner learner | n3 h:4 - learner",
                "member promote n2      | n1 127.0.0.1:2 voter, leader voter, leader | n2 127.0.0.1:3 learner voter   |",
                "member remove n2       | n1 127.0.0.1:2 voter, leader voter, leader | n2 127.0.0.1:3 learner -       |",
                "member replace n2      | n1 127.0.0.1:2 voter, leader voter, leader | n2 127.0.0.1:3 learner voter   |",
                "member promote n7      | n1 127.0.0.1:2 voter, leader voter, leader | n2 127.0.0.1:3 learner learner | n7 - - voter",
                "leader transfer n2     | n1 127.0.0.1:2 voter, leader voter         | n2 127.0.0.1:3 learner voter, leader |",
                "leader transfer        | n1 127.0.0.1:2 voter, leader voter         | n2 127.0.0.1:3 learner learner |"
            })
    void aChangeShowsItsPlanAndDoesNothing(String command, String first, String second, String third) {
        CommandRun result = run(command + " --server " + leader.address());

        assertThat(result.exitCode()).isZero();
        assertThat(result.rows()).startsWith("NAME RAFT MEMBER AS AFTERWARDS", first, second);
        assertThat(result.rows()).hasSize(third == null ? 3 : 4);
        if (third != null) {
            assertThat(result.rows()).endsWith(third);
        }
        assertThat(result.err()).contains("Nothing was changed").contains("--execute");
        assertThat(result.err().contains("there is no member n7")).isEqualTo(command.contains("n7"));
        assertThat(leader.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            member join n3=h:4 n3=h:5             | 2 | n3
            member join n3=h:4 n4=h:4 --execute   | 2 | h:4
            member join n3=h:4 n3=h:4             | 2 | n3
            member join n3=h:4 n2=h:5 --execute   | 1 | tidemark member update n2=h:5
            member add n3=127.0.0.1:3             | 1 | n2
            """)
    void aNameOrAnAddressCannotBeUsedTwice(String command, int exitCode, String named) {
        CommandRun result = run(command + " --server " + leader.address());

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.err()).contains(named);
        assertThat(leader.changes()).isEmpty();
    }

    @Test
    void anInterruptedJoinCanBePlannedAgain() {
        assertThat(run("member join n2=127.0.0.1:3 n3=h:4 --server " + leader.address())
                        .exitCode())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"member promote n2", "leader transfer n2"})
    void aScriptGetsTheOutcome(String command) {
        leader.steps.add(step(true, "done."));

        assertThat(run(command + " --execute -o json --server " + leader.address())
                        .outcomes())
                .containsExactly("null applied", "null applied");
    }

    @Test
    void replaceRunsToCompletionAndPrintsEachStepOnce() {
        leader.steps.add(step(false, "n2 is a learner now. Start the node now."));
        leader.steps.add(step(false, "n2 is a learner now. Start the node now."));
        leader.steps.add(error(ErrorKind.UNAVAILABLE, "no leader"));
        leader.steps.add(error(ErrorKind.OUTCOME_UNKNOWN, "leader lost"));
        leader.steps.add(step(true, "n2 is a voter again."));
        CommandRun result = run("member replace n2 --execute --server " + leader.address());

        assertThat(result.exitCode()).isZero();
        assertThat(result.err().lines())
                .containsExactly(
                        "tidemark: n2 is a learner now. Start the node now.",
                        "tidemark: " + leader.address()
                                + ": no leader. Nothing was changed. Check the nodes and the leader with "
                                + "'tidemark cluster status', then try again.",
                        "tidemark: " + leader.address() + ": leader lost",
                        "tidemark: n2 is a voter again.");
    }

    @Test
    void replaceReportsTheLastStepOnTimeout() {
        for (int i = 0; i < 20; i++) {
            leader.steps.add(step(false, "catching up"));
        }
        CommandRun result = run("member replace n2 --timeout 1 --execute --server " + leader.address());

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("catching up").contains("again to resume");
    }

    @Test
    void addIsRepeatedUntilTheMemberIsALearner() {
        leader.steps.add(step(false, "no node answers there; start it"));
        leader.steps.add(step(true, "n4 is a learner now"));
        CommandRun result = run("member add n4=10.0.0.4:10912 --execute --server " + leader.address());

        assertThat(result.exitCode()).isZero();
        assertThat(result.err())
                .isEqualTo("tidemark: no node answers there; start it\ntidemark: n4 is a learner now\n");
        assertThat(leader.changes())
                .hasSize(2)
                .allSatisfy(asked -> assertThat(AddMemberRequestHeader.from(asked.extFields()))
                        .isEqualTo(new AddMemberRequestHeader("n4", "10.0.0.4", 10_912)));
    }

    @ParameterizedTest
    @CsvSource({"promote, 11007", "remove, 11008"})
    void memberChangeContinuesOnTheNewLeader(String change, int code) throws IOException {
        try (Leader next = new Leader()) {
            next.steps.add(step(true, "as it was asked for"));
            leader.steps.add((request, peer) -> {
                leader.leaderClient = next.address();
                step(false, "leadership went on").on(request, peer);
            });
            CommandRun result = run("member " + change + " n1 --execute --server " + leader.address());

            assertThat(result.exitCode()).isZero();
            assertThat(result.err()).isEqualTo("tidemark: leadership went on\ntidemark: as it was asked for\n");
            assertThat(next.changes()).singleElement().satisfies(asked -> {
                assertThat(asked.code()).isEqualTo(code);
                assertThat(asked.extFields()).isEqualTo(ExtFields.of("node", "n1"));
            });
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "member add n4=h:1",
                "member promote n4",
                "member remove n4",
                "member replace n4",
                "leader transfer"
            })
    void aRejectedChangeEndsAtOnce(String change) {
        leader.steps.add(error(ErrorKind.REFUSED, "not as things stand"));
        CommandRun result = run(change + " --execute --server " + leader.address());

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("not as things stand");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "member add n4=h:1",
                "member promote n4",
                "member remove n4",
                "member replace n4",
                "leader transfer"
            })
    void theReasonIsSentToTheLeader(String change) {
        leader.steps.add(step(true, "done"));
        run(change + " --reason maintenance --execute --server " + leader.address());

        assertThat(leader.changes())
                .extracting(asked -> asked.extFields().get("reason"))
                .containsExactly("maintenance");
    }

    @Test
    void partlyAppliedChangeIsNotReportedAsUnchanged() {
        leader.steps.add(step(false, "n2 leads now"));
        leader.steps.add(error(ErrorKind.REFUSED, "the voters that remain would be no quorum"));
        CommandRun result = run("member remove n1 --execute --server " + leader.address());

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err())
                .contains("would be no quorum")
                .contains("member list")
                .doesNotContain("Nothing was changed");
    }

    @Test
    void aClusterWithoutLeaderIsUnavailable() {
        leader.leaderClient = "";
        CommandRun result = run("leader transfer --execute --server " + leader.address());

        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(result.err()).contains("no leader");
    }

    @Test
    void changeIsNotSentToAnotherClusterAtTheLeadersAddress() throws IOException {
        try (Leader other = new Leader()) {
            other.clusterId = "another";
            leader.leaderClient = other.address();
            CommandRun result = run("leader transfer --execute --server " + leader.address());

            assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(result.err()).contains(other.address()).contains("another cluster");
            assertThat(other.changes()).isEmpty();
        }
    }

    @Test
    void unreachableServersAreUnavailableAndEachIsNamed() {
        CommandRun result = run("member list --server 127.0.0.1:1,127.0.0.1:2");

        assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(result.err())
                .contains("127.0.0.1:1 ")
                .contains("127.0.0.1:2 ")
                .contains("tidemark cluster status");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n2"})
    void leadershipIsTransferredOnce(String target) {
        leader.steps.add(step(true, "n2 leads now"));
        CommandRun result = run("leader transfer --execute --server " + leader.address() + " " + target);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEqualTo("tidemark: n2 leads now\n");
        assertThat(leader.changes()).singleElement().satisfies(asked -> {
            assertThat(asked.code()).isEqualTo(RequestCode.TRANSFER_LEADERSHIP);
            assertThat(asked.extFields().getOr(FieldName.NODE, "")).isEqualTo(target);
        });
    }

    @Test
    void transferFailsIfAnotherNodeBecomesLeader() {
        leader.steps.add(step(false, "n3 leads now"));
        CommandRun result = run("leader transfer --execute --server " + leader.address() + " n2");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(leader.changes()).hasSize(1);
    }

    /** Reports being leader, and responds to every request other than status with the next step. */
    private static final class Leader implements AutoCloseable {

        private final Queue<Behaviour> steps = new ArrayDeque<>();
        private final ScriptedNode node = new ScriptedNode(this::respond);
        private volatile String leaderClient = address();
        private volatile String clusterId = "uuid";

        String address() {
            return node.address().toString();
        }

        /** The requests that would change something. */
        List<RemotingCommand> changes() {
            return node.requests().stream()
                    .filter(request -> request.code() != RequestCode.NODE_STATUS)
                    .toList();
        }

        @Override
        public void close() throws IOException {
            node.close();
        }

        private void respond(RemotingCommand request, ScriptedNode.Peer peer) throws IOException {
            if (request.code() != RequestCode.NODE_STATUS) {
                steps.remove().on(request, peer);
                return;
            }
            NodeStatusBody status = new NodeStatusBody(
                    "n1",
                    "LEADER",
                    address(),
                    2,
                    3,
                    "00000000000000ff",
                    clusterId,
                    "tidemark",
                    "n1",
                    leaderClient,
                    4,
                    List.of(new Member("n1", "127.0.0.1:2", "", true), new Member("n2", "127.0.0.1:3", "", false)),
                    List.of());
            peer.send(RemotingCommand.response(
                    request, 0, null, ExtFields.of(FieldName.VERSION, BuildVersion.CURRENT), status.encode()));
        }
    }

    private static Behaviour step(boolean done, String remark) {
        return (request, peer) ->
                peer.send(RemotingCommand.response(request, 0, remark, new MemberResponseHeader(done).toFields()));
    }

    private static Behaviour error(ErrorKind kind, String remark) {
        return (request, peer) -> peer.send(RemotingCommand.response(
                request, kind.code(), remark, AnswerHeader.error(kind).toFields()));
    }
}
