package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.ScriptedNode;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check before a master's restart, against scripted RocketMQ servers. The master's group moves on with each request. */
class RestartGateTest {
    private static final String ROLLOUT = "brokers check b --allow-observing";
    private static final String BACK_OUT = "brokers check b --before-restart";

    private final AtomicLong offset = new AtomicLong(1_000);
    private volatile LongSupplier copied = offset::get;
    private volatile String slaves = "";
    private volatile String nameServers = "";

    @AutoClose
    private final ScriptedNode master = replica(() -> offset.addAndGet(100));

    @AutoClose
    private final ScriptedNode slave = replica(() -> copied.getAsLong());

    @AutoClose
    private final ScriptedNode nameServer = server(code ->
            "{\"brokerAddrTable\":{\"b\":{\"brokerAddrs\":{0:\"%s\"%s},\"brokerName\":\"b\",\"cluster\":\"c\"}}}"
                    .formatted(master.address(), slaves));

    @AutoClose
    private final TableNode node = new TableNode();

    RestartGateTest() {
        slaves = ",1:\"" + slave.address() + "\"";
        nameServers = nameServer.address().toString();
    }

    @Test
    void aSlaveThatIsAlwaysOneCopyBehindPasses() {
        inRollout();
        assertThat(node.run(ROLLOUT).exitCode()).isZero();

        inBackOut();
        assertThat(node.run(BACK_OUT + " --wait 1m").exitCode()).isZero();
    }

    @Test
    @Tag("slow")
    void aSlaveThatCopiesNothingFailsWithTheRemedy() {
        inRollout();
        copied = () -> 5;

        CommandRun check = node.run(ROLLOUT);

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.err())
                .contains("-b " + master.address() + " -k brokerPermission -v 2", "billing")
                .doesNotContain("has passed");
    }

    @Test
    void aMasterThatCannotBeReadFails() throws IOException {
        inRollout();
        master.close();

        CommandRun check = node.run(ROLLOUT);

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.err()).contains("--broker-access-key").doesNotContain("has passed");
    }

    @Test
    void aSlaveThatHasNotRegisteredAgainFails() {
        inBackOut();
        slaves = "";

        assertThat(node.run(BACK_OUT).exitCode()).isEqualTo(1);
    }

    @Test
    void aBrokerWithoutNamesrvAddrNeedsTheOption() {
        inRollout();
        nameServers = "";

        assertThat(node.run(ROLLOUT).err()).contains("--namesrv");
        assertThat(node.run(ROLLOUT + " --namesrv " + nameServer.address()).exitCode())
                .isZero();
    }

    @Test
    void aProtectedSlaveNeedsNoCopyAndNoAccessToTheBrokers() {
        serve(
                "observing",
                member(master, "master", "reporting", "observe", Verdict.UNPROTECTED),
                member(slave, "slave", "reporting", "full", Verdict.PROTECTED));

        assertThat(node.run(ROLLOUT).exitCode()).isZero();
        assertThat(node.run(BACK_OUT).exitCode()).isZero();
        assertThat(slave.requests()).isEmpty();
        assertThat(master.requests()).isEmpty();
    }

    private void inRollout() {
        serve(BrokerCheck.AWAITING_MASTER, member(slave, "slave", "reporting", "full", Verdict.UNKNOWN));
    }

    private void inBackOut() {
        serve(
                "silent-slave",
                member(master, "master", "reporting", "full", Verdict.PROTECTED),
                member(slave, "slave", "silent", "", Verdict.UNKNOWN));
    }

    private void serve(String kind, Member... members) {
        BrokerVerdict verdict = new BrokerVerdict(
                "b",
                Verdict.UNKNOWN,
                kind,
                "Cause.",
                "Remedy.",
                "failover",
                false,
                -1,
                -1,
                List.of(),
                List.of(members));
        BrokerCheck check = new BrokerCheck(verdict, List.of(), kind.equals("observing"), null);
        node.serves(RequestCode.CHECK_BROKERS, request -> TableNode.checked(List.of(check)));
    }

    private static Member member(ScriptedNode replica, String role, String state, String mode, Verdict verdict) {
        return new Member(replica.address().toString(), role, state, mode, "1", "5.5.0", -1, 0, verdict, "", "", "");
    }

    private ScriptedNode replica(LongSupplier offsets) {
        return server(code -> code == RequestCode.GET_ALL_CONSUMER_OFFSET
                ? "{\"offsetTable\":{\"orders@billing\":{0:" + offsets.getAsLong()
                        + "}},\"pullOffsetTable\":{\"a@b\":{0:1}}}"
                : "brokerPermission=6\nnamesrvAddr=" + nameServers + "\n");
    }

    private static ScriptedNode server(IntFunction<String> body) {
        return new ScriptedNode((request, peer) -> peer.send(RemotingCommand.response(
                request, 0, null, ExtFields.EMPTY, body.apply(request.code()).getBytes(UTF_8))));
    }
}
