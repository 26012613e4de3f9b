package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.SiteReport;
import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of a pilot in which broker-a observes, and a broker whose name begins with a dash has no plug-in. */
class PilotCommandsTest {
    private static final BrokerVerdict.Member MASTER = new BrokerVerdict.Member(
            "m:1",
            "master",
            "reporting",
            "observe",
            "1.2.3",
            "5.5.0",
            -1,
            0,
            Verdict.UNPROTECTED,
            "observing",
            "It observes.",
            "Switch.");
    private static final BrokerCheck OBSERVER = new BrokerCheck(
            new BrokerVerdict(
                    "broker-a",
                    Verdict.UNPROTECTED,
                    "observing",
                    "It observes.",
                    "Switch.",
                    "restart",
                    true,
                    25,
                    0,
                    List.of(),
                    List.of(MASTER)),
            List.of(
                    new Uncovered(
                            "broadcasting",
                            "They keep their own offsets.",
                            "Cluster them.",
                            List.of("m:1"),
                            List.of("caches"),
                            1,
                            -1),
                    new Uncovered(
                            "one-server", "Only one node is listed.", "List all.", List.of("m:1"), List.of(), 0, -1)),
            true,
            new Stake(7_200_000, 400, 815, 1, 4, List.of(new Stake.Group("billing", 390, 805))));

    @AutoClose
    private final TableNode node = new TableNode();

    private volatile SiteReport.Failovers failovers = SiteReport.Failovers.unreadable("history is turned off");

    PilotCommandsTest() {
        List<BrokerCheck> checks = List.of(new BrokerCheck(Verdicts.notCovered("-b", true), List.of()), OBSERVER);
        node.serves(RequestCode.CHECK_BROKERS, request -> TableNode.checked(checks, failovers));
    }

    @ParameterizedTest
    @CsvSource({
        "broker-a, 1",
        "broker-a --allow-observing, 0",
        "broker-a --allow-observing --wait 1m, 0",
        "--allow-observing, 1"
    })
    void anObserverPassesOnlyOnRequestAndABrokerWithoutThePluginNever(String arguments, int exitCode) {
        assertThat(node.run("brokers check " + arguments).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void checkNamesRisksAndLeavesTheEstimatesToTheReport() {
        String out = node.run("brokers check").out();

        assertThat(out.lines()).allMatch(line -> line.length() <= 100);
        assertThat(out.replaceAll("\\s+", " "))
                .contains(
                        "-b: NOT COVERED",
                        "broker-a: OBSERVING",
                        "To fix: Only one node is listed.",
                        "PLUG-IN ROCKETMQ BEHIND")
                .doesNotContain("400");
    }

    @Test
    void aBugReportOnAnExistingFileAdvisesNoOptionThatStatusLacks(@TempDir Path directory) throws IOException {
        CommandRun status = node.run("status --bug-report " + Files.createFile(directory.resolve("report")));

        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.err()).contains("already exists").doesNotContain("--overwrite");
    }

    @Test
    void csvEscapesADashAndLeavesUnknownRepeatsEmpty() {
        assertThat(node.run("brokers check -o csv").out().lines().toList().get(1))
                .startsWith("'-b,UNPROTECTED,not-covered,")
                .contains(",failover,true,,,")
                .doesNotContain("-1");
    }

    @Test
    void theReportSaysWhatWouldBeGainedEvenWithoutAHistory() {
        CommandRun report = node.run("brokers report");

        assertThat(report.exitCode()).isZero();
        assertThat(report.rows())
                .contains(
                        "-b NOT COVERED - - - - - -",
                        "broker-a OBSERVING restart 400 1 815 - 2h",
                        "billing broker-a 390 805",
                        "broker-a: They keep their own offsets. 1 group: caches.");
        assertThat(report.out())
                .startsWith("Conclusion:")
                .contains("WITHOUT TIDEMARK", "in messages")
                .doesNotContain("Terms:");
        assertThat(node.run("brokers report --explain").out()).contains("Terms:", "Full mode: ");
        assertThat(report.out().lines()).allMatch(line -> line.length() <= 100);
        assertThat(report.out()).contains("failovers are left out", "Switch to the full mode");
        assertThat(node.run("brokers report -o json").out()).contains("\"periodMillis\":7200000", "\"covered\":false");
    }

    @Test
    void theReportUsesTheNodeThatHasRecordedLongest() throws IOException {
        try (TableNode restarted = new TableNode()) {
            BrokerCheck recent =
                    new BrokerCheck(OBSERVER.verdict(), List.of(), true, new Stake(9_000, 0, 0, 0, 0, List.of()));
            restarted.serves(RequestCode.CHECK_BROKERS, request -> TableNode.checked(List.of(recent)));
            CommandRun report = CommandRun.run(
                    Map.of("TIDEMARK_SERVERS", restarted.address() + "," + node.address()), "brokers report");

            assertThat(report.rows()).contains("broker-a OBSERVING restart 400 1 815 - 2h");
        }
    }

    @Test
    void aVanishedMasterIsAFormerOneOnceAnotherReports() {
        BrokerVerdict.Member old = new BrokerVerdict.Member(
                "o:1", "master", "vanished", "full", "1.2.3", "5.5.0", -1, 0, Verdict.UNKNOWN, "vanished", "Gone.", "");
        BrokerVerdict verdict = new BrokerVerdict(
                "broker-a",
                Verdict.UNKNOWN,
                "vanished",
                "Gone.",
                "",
                "failover",
                false,
                -1,
                -1,
                List.of(),
                List.of(old, MASTER));
        node.serves(
                RequestCode.CHECK_BROKERS, request -> TableNode.checked(List.of(new BrokerCheck(verdict, List.of()))));

        assertThat(node.run("brokers check").rows())
                .anyMatch(row -> row.matches("former master .*o:1.*"))
                .anyMatch(row -> row.matches("master .*m:1.*") && row.contains("OBSERVING"));
        assertThat(node.run("brokers check -o csv").out()).contains(",master,o:1,");
    }

    @Test
    void theReportHasAnObservedFailoverWithItsEstimate() {
        String note = "observed: tidemarkMode=full would have saved 24 repeated messages"
                + " (event=promotion from=m:1 to=s:1 avoided=0 outcome=observed consumed=24)";
        failovers = SiteReport.Failovers.of(List.of(new BrokerEvent.Source(9, 1_000, "broker-a", note)), true);

        assertThat(node.run("brokers report -o json").out())
                .contains("\"from\":\"m:1\",\"to\":\"s:1\",\"outcome\":\"observed\",\"repeatsAvoided\":24");
    }

    @Test
    void aWatchRepeatsUntilItsReaderExits() {
        StringWriter out = new StringWriter();
        Terminal terminal = new Terminal(
                new PrintWriter(out),
                new PrintWriter(new StringWriter()),
                true,
                false,
                Map.of(),
                () -> node.requests(RequestCode.CHECK_BROKERS) == 2);

        assertThat(TidemarkMain.run(terminal, "brokers", "check", "--watch", "--server", node.address()))
                .isZero();

        assertThat(out.toString().split("\u001b\\[2J", -1)).hasSize(3);
        assertThat(out.toString()).contains("\u001b[31mNOT COVERED\u001b[0m");
    }
}
