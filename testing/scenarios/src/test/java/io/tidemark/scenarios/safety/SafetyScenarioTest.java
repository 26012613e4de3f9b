package io.tidemark.scenarios.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Sides;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafetyScenarioTest {

    @ParameterizedTest
    @CsvSource({
        // repeats, stock's deliveries, the plug-in's deliveries, fails; the final log has 1 and 2
        "AT_MOST_STOCK, 1 2 2, 1 2,   false",
        "AT_MOST_STOCK, 1 2 2, 1 2 2, false",
        "AT_MOST_STOCK, 1 2,   1 2 2, true",
        "AT_MOST_STOCK, 1 2,   1,     true",
        "AT_MOST_STOCK, 1,     1 2,   true",
        "AT_MOST_STOCK, 1 2 3, 1 2,   true",
        "NONE,          1 2 2, 1 2,   false",
        "NONE,          1 2 2, 1 2 2, true",
        "AS_STOCK,      1 2 2, 1 2 2, false",
        "AS_STOCK,      1 2 2, 1 2,   true",
        "AS_STOCK,      1 2,   1 2,   true"
    })
    void failsOnASkipOrOnUnexpectedRepeats(Repeats repeats, String stock, String plugin, boolean fails) {
        Report report = new Report("safety", false, new PrintWriter(new StringWriter()));

        SafetyScenario.compare(report, "safety", repeats, new Sides<>(stock, plugin).map(SafetyScenarioTest::received));

        assertThat(report.hasFailed()).isEqualTo(fails);
    }

    private static Received received(String deliveries) {
        return new Received(
                List.of(1L, 2L),
                Stream.of(deliveries.split(" ")).map(Long::valueOf).toList());
    }
}
