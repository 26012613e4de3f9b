package io.tidemark.scenarios.verdict;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Checks the exceptions to the verdict of a stage's only broker. */
record ExceptionWatch(Stage stage) {

    /** Waits for PROTECTED with exactly these kinds and their groups. The command line must show them, and exit with 0. */
    void expect(String label, Map<String, List<String>> groupsByKind) throws InterruptedException {
        stage.report().check(label + ": PROTECTED, with the exceptions " + groupsByKind, () -> {
            BrokerCheck check = await(
                    label,
                    each -> each.verdict().verdict() == Verdict.PROTECTED
                            && each.uncovered().stream()
                                    .collect(toMap(Uncovered::kind, Uncovered::groups))
                                    .equals(groupsByKind));
            EndedProgram command = brokers("check", "--wait=1m");
            stage.report().note(command.said());
            String said = command.said().replaceAll("\\s+", " ");
            Report.requireEqual("the exit code", command.code(), 0);
            Report.requireEqual(
                    "the exceptions that the report's figures leave out",
                    kindsWithoutGain(),
                    check.uncovered().stream()
                            .filter(each -> !each.concernsSettings())
                            .map(Uncovered::kind)
                            .toList());
            boolean lacksSpare = stage.tidemark().cluster().nodes().size() < 3;
            Report.requireEqual("a missing spare is named", said.contains("itself has no spare"), lacksSpare);
            Report.requireEqual(
                    "the things to fix",
                    said.split("To fix: ", -1).length - 1,
                    groupsByKind.size() + (lacksSpare ? 1 : 0));
            for (Uncovered each : check.uncovered()) {
                for (String part : List.of(each.description(), each.remedy(), String.join(", ", each.groups()))) {
                    Report.requireEqual("'" + part + "' is shown", said.contains(part), true);
                }
            }
        });
    }

    private List<String> kindsWithoutGain() throws IOException {
        String json = brokers("report", "--output=json").requireSuccess();
        return new ObjectMapper()
                .readTree(json.substring(json.indexOf('[')))
                .findPath("noGain")
                .findValuesAsText("kind");
    }

    private EndedProgram brokers(String command, String option) {
        return EndedProgram.of(List.of(
                Machine.tree().resolve("scripts/tidemark").toString(),
                "brokers",
                command,
                option,
                "--server=" + stage.tidemark().servers()));
    }

    BrokerCheck await(String what, Predicate<BrokerCheck> condition) {
        return Awaitility.await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(() -> stage.tidemark().client().checkBrokerCoverage().get(0), condition);
    }
}
