package io.tidemark.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerTest {

    private int runs;

    @ParameterizedTest
    @CsvSource({"0, true, PASSED, 1", "2, true, PASSED, 3", "3, true, FAILED, 3", "1, false, FAILED, 1"})
    void aRunWithoutItsFaultIsRepeatedUnlessItHasFailed(
            int misses, boolean holds, Runner.Verdict verdict, int attempts, @TempDir Path directory)
            throws IOException {
        Runner runner = new Runner(directory, new Options(1, false), new PrintWriter(new StringWriter()));

        Runner.Result result = runner.run(new Scenario() {
            @Override
            public String name() {
                return "race";
            }

            @Override
            public String description() {
                return "a fault that can miss its moment";
            }

            @Override
            public void run(Stage stage) {
                stage.report().fault("the slave lacks the topic", ++runs > misses);
                stage.report().require("no message is lost", holds);
            }
        });

        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(runs).isEqualTo(attempts);
    }
}
