package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.SiteReport;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrokersCheckTest {
    @AutoClose
    private final TableNode node = new TableNode();

    private volatile List<Uncovered> uncovered = List.of();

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
                request -> TableNode.checked(List.of(
                        new BrokerCheck(turns[Math.min(turn.getAndIncrement(), turns.length - 1)], uncovered))));
    }

    @Test
    void eachFormatHasTheVerdictAndTheMembers() {
        responds(broker(Verdict.UNPROTECTED, "reporting", 0));

        CommandRun text = command("check");
        assertThat(text.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(text.out().replaceAll("\\s+", " "))
                .contains("b: UNPROTECTED", "Remedy: Fix.", "a.b", "5.3.3")
                .doesNotContain("1,600", "exception", "covered")
                .containsOnlyOnce("Cause.");
        assertThat(text.out()).doesNotContain("If all consumers restart");
        assertThat(command("check -o csv").out())
                .endsWith(
                        "b,UNPROTECTED,k,Cause.,Fix.,failover,false,1600,4,a.b,slave,s:1,reporting,full,1.2.3,5.3.3,25,UNPROTECTED,,0,,false,,,,,\n");
        byte[] json = ("{\"brokers\":" + command("check -o json").out() + "}").getBytes(UTF_8);
        assertThat(VerdictListBody.decode(json).brokers())
                .containsExactly(new BrokerCheck(broker(Verdict.UNPROTECTED, "reporting", 0), List.of()));
    }

    @Test
    void eachFormatHasTheExceptionsWhichDoNotChangeTheExitCode() {
        responds(broker(Verdict.PROTECTED, "reporting", 0));
        uncovered = List.of(
                new Uncovered("late-commits", "=Late.", "Commit.", List.of("m:1"), List.of("a", "b\u001b"), 1_002, 550),
                new Uncovered("pop-records", "POP.", "Unset.", List.of("m:1", "s:1"), List.of(), 0, -1));

        CommandRun text = command("check");
        assertThat(text.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(text.out().replaceAll("\\s+", " "))
                .containsSubsequence(
                        "b: PROTECTED, with 3 things to fix",
                        "To fix: =Late. 1,002 groups: a, b\\u001b and 1,000 more.",
                        "Remedy: Commit.",
                        "To fix: POP. On m:1, s:1.",
                        "Remedy: Unset.");
        assertThat(command("check -o csv").out())
                .contains(",memberVerdict,uncoveredKinds,uncoveredRepeats,uncovered,wouldBeProtected,")
                .contains(",PROTECTED,late-commits; pop-records,,\"'=Late. 1,002 groups: a, b\\u001b and")
                .endsWith("Remedy: Commit. | POP. On m:1, s:1. Remedy: Unset.\",true,,,,,\n");
        byte[] json = ("{\"brokers\":" + command("check -o json").out() + "}").getBytes(UTF_8);
        assertThat(VerdictListBody.decode(json).brokers().get(0).uncovered()).isEqualTo(uncovered);
    }

    @Test
    void theEffectOnConsumersComesFirstAndALegendOnRequest() {
        responds(broker(Verdict.UNPROTECTED, "reporting", 0));
        assertThat(command("check").out()).doesNotContain("BEHIND  how long");
        assertThat(command("check --explain").out().lines().toList())
                .startsWith(
                        "b: UNPROTECTED", "  A failover now could make consumers repeat messages, as without Tidemark.")
                .anyMatch(line -> line.startsWith("BEHIND  how long"));
        responds(broker(Verdict.UNKNOWN, "vanished", 0));
        assertThat(command("check").out()).containsSubsequence("not known whether consumers", "To fix: Cause.");
    }

    @Test
    void aBrokerThatWasRejectedFromTheStartHasItsCause() {
        node.serves(
                RequestCode.CHECK_BROKERS,
                request -> JsonBody.encode(Map.of(
                        "brokers",
                        List.of(),
                        "report",
                        SiteReport.decode(TableNode.checked(List.of())),
                        "rejections",
                        List.of(new RejectedClient("h", "b", "Wrong key.", "Fix.")))));
        for (String words : List.of("check", "check b")) {
            assertThat(command(words).err()).contains("Wrong key.", "Fix.");
            assertThat(command(words).exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        }
        assertThat(command("check c").err()).doesNotContain("Wrong key.");
    }

    @Test
    void onlyAnExistingProtectedBrokerPasses() {
        node.serves(RequestCode.CHECK_BROKERS, request -> TableNode.checked(List.of()));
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
        assertThat(command("retire b --execute").err()).contains("Retired 1 replica of b.");
        assertThat(node.requests(RequestCode.RETIRE_MEMBERS)).isOne();
    }

    @Test
    void listDoesNotAskForTheJarThatASlaveAlreadyHas() {
        node.lists();
        responds(broker(Verdict.UNKNOWN, "reporting", 0));
        assertThat(command("list").rows()).contains("b UNKNOWN - -", "b: Cause.", "Remedy: Fix.");
        assertThat(command("list").err()).isEmpty();
    }
}
