package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrokersCheckTest {
    @AutoClose
    private final TableNode node = new TableNode();

    private CommandRun command(String words) {
        return node.run("brokers " + words);
    }

    private static BrokerVerdict broker(Verdict verdict, String state, long ageMillis) {
        BrokerVerdict.Member slave = new BrokerVerdict.Member(
                "s:1", "slave", state, "full", "1.2.3", "5.3.3", 25, ageMillis, verdict, "k", "Cause.", "Fix.");
        return new BrokerVerdict(
                "b", verdict, "k", "Cause.", "Fix.", "failover", false, 1_600, 4, List.of("a.b"), List.of(slave));
    }

    /** The node gives these responses in turn, and repeats the last. */
    private void responds(BrokerVerdict... turns) {
        AtomicInteger turn = new AtomicInteger();
        node.serves(
                RequestCode.CHECK_BROKERS,
                request -> new VerdictListBody(List.of(turns[Math.min(turn.getAndIncrement(), turns.length - 1)]))
                        .encode());
    }

    @Test
    void eachFormatHasTheVerdictAndTheMembers() {
        responds(broker(Verdict.UNPROTECTED, "reporting", 0));

        CommandRun text = command("check");
        assertThat(text.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(text.out())
                .contains(
                        "b: UNPROTECTED",
                        "Remedy: Fix.",
                        "a.b",
                        "5.3.3",
                        "about 1,600 messages without Tidemark, and 4 with it")
                .containsOnlyOnce("Cause.");
        assertThat(text.err()).contains("restart or rebalance");
        assertThat(command("check -o csv").out())
                .endsWith(
                        "b,UNPROTECTED,k,Cause.,Fix.,failover,false,1600,4,a.b,slave,s:1,reporting,full,1.2.3,5.3.3,25,UNPROTECTED\n");
        byte[] json = ("{\"brokers\":" + command("check -o json").out() + "}").getBytes(UTF_8);
        assertThat(VerdictListBody.decode(json).brokers()).containsExactly(broker(Verdict.UNPROTECTED, "reporting", 0));
    }

    @Test
    void onlyAnExistingProtectedBrokerPasses() {
        assertThat(command("check").err()).contains("older release");
        node.serves(RequestCode.CHECK_BROKERS, request -> new VerdictListBody(List.of()).encode());
        assertThat(command("check").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        responds(broker(Verdict.PROTECTED, "reporting", 0));
        assertThat(command("check b").exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(command("check c").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void waitDoesNotPassOnAReportFromBeforeItsStart() {
        responds(broker(Verdict.PROTECTED, "reporting", 2_000), broker(Verdict.UNKNOWN, "vanished", 10_000));
        assertThat(command("check --wait 1s").exitCode()).isEqualTo(ExitCode.FAILED);
        responds(broker(Verdict.UNKNOWN, "vanished", 10_000), broker(Verdict.PROTECTED, "reporting", 0));
        assertThat(command("check --wait 1m").exitCode()).isEqualTo(ExitCode.DONE);
    }

    @Test
    void retireIsADryRunWithoutExecute() {
        responds(broker(Verdict.UNKNOWN, "vanished", 10_000));
        node.serves(RequestCode.RETIRE_MEMBERS, request -> new byte[0]);
        assertThat(command("retire b").out()).contains("s:1");
        assertThat(node.requests(RequestCode.RETIRE_MEMBERS)).isZero();
        assertThat(command("retire b --execute").err()).contains("Retired 1 member of b.");
        assertThat(node.requests(RequestCode.RETIRE_MEMBERS)).isOne();
    }

    @Test
    void listDoesNotAskForTheJarThatASlaveAlreadyHas() {
        node.lists();
        responds(broker(Verdict.UNKNOWN, "reporting", 0));
        assertThat(command("list").err()).contains("b: Cause. Fix.").doesNotContain("Copy");
    }
}
