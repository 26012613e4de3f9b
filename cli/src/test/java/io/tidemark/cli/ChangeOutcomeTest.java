package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fields that tell a script what has become of its change. */
class ChangeOutcomeTest {

    private static final String RESET = "offsets reset -g billing -t orders --to-offset 7";

    @AutoClose
    private final TableNode node =
            new TableNode().with("", "orders", "billing", 0, 100).with("broker-b", "orders", "audit", 0, 5);

    @TempDir
    Path directory;

    private CommandRun execute(String line) {
        return node.run(line + " --execute -o json");
    }

    @Test
    void thePlansFieldsStay() {
        String plan = """
                {"broker":"","topic":"orders","group":"billing","queueId":0,"from":100,"to":7,"difference":-93,"backwards":true""";

        assertThat(node.run(RESET + " -o json").rows()).containsExactly("[", plan + "}", "]");
        assertThat(execute(RESET).rows())
                .containsExactly("[", plan + ",\"revision\":101,\"outcome\":\"applied\"}", "]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "offsets set -g billing -t orders -q 0 --offset 1",
                "offsets delete -g billing",
                "groups delete billing",
                "groups delete nobody --even-if-empty",
                "groups clone billing canary",
                "brokers forget broker-b",
                "brokers forget broker-c --delete-positions"
            })
    void aChangeHasItsRevision(String line) {
        node.lists(
                new Broker("broker-b", false, false, "10.0.0.7:10911", 1, false, 41, 0, 0, 0),
                new Broker("broker-c", false, false, "10.0.0.8:10911", 1, false, 41, 0, 0, 0));

        assertThat(execute(line).outcomes()).containsExactly("101 applied");
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, 1, failed", "OUTCOME_UNKNOWN, 4, unknown"})
    void aFailedChangeHasNoRevision(ErrorKind failure, int exitCode, String outcome) {
        node.fail(RequestCode.RESET_OFFSETS, 0, failure);
        CommandRun result = execute(RESET);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.outcomes()).containsExactly("null " + outcome);
    }

    @Test
    void anImportOverAWaitingResetFailsAsAWhole() throws IOException {
        execute(RESET);
        CommandRun result = importLines(List.of("orders,billing,0,200", "orders,billing,1,200"));

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.outcomes()).containsExactly("null failed", "null failed");
    }

    @Test
    void anInterruptedImportNamesThePositionsThatItHasCommitted() throws IOException {
        node.fail(RequestCode.COMMIT_OFFSETS, 1, ErrorKind.REFUSED);
        List<String> outcomes = importLines(IntStream.range(0, 1_500)
                        .mapToObj(group -> "orders,g" + group + ",0,1")
                        .toList())
                .outcomes();

        assertThat(outcomes.stream().distinct()).containsExactly("101 applied", "null failed");
        assertThat(outcomes).filteredOn("101 applied"::equals).hasSize(node.size() - 2);
    }

    private CommandRun importLines(List<String> lines) throws IOException {
        Path file = directory.resolve("offsets.csv");
        Files.writeString(file, lines.stream().collect(Collectors.joining("\n", "topic,group,queueId,offset\n", "")));
        return execute("offsets import " + file);
    }
}
