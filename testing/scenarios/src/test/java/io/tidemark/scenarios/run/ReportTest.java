package io.tidemark.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.traffic.Tally;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {

    private static final Tally STOCK = new Tally(2_000, 0, 500);

    private final StringWriter output = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        // consumed, skipped, duplicates, timing is judged, fails
        "2000, 0, 50, true,  false",
        "2000, 0, 51, true,  true",
        "2000, 0, 51, false, false",
        "2000, 0, 250, false, false",
        "2000, 0, 251, false, true",
        "2000, 1, 0,  false, true",
        "0,    0, 0,  false, true"
    })
    void aSkipOrOverHalfOfStocksRepeatsAlwaysFail(
            int consumed, int skipped, int duplicates, boolean judgeTiming, boolean fails) {
        Report report = new Report("restart", judgeTiming, new PrintWriter(output));

        report.compare("restart", new Sides<>(STOCK, new Tally(consumed, skipped, duplicates)), 10);

        assertThat(report.hasFailed()).isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource({"short-log, false", "diverged, true", "timed-out load, true"})
    void aWarningFailsUnlessItsKindIsAllowed(String kind, boolean fails) {
        Report report = new Report("lagging", false, new PrintWriter(output));

        report.warnings("slave", List.of(new PluginWarning(kind, "a line")), Set.of("short-log"));

        assertThat(report.hasFailed()).isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource({"120, 60, false", "121, 60, true", "0, 0, false", "1, 0, true"})
    void aCountOfOverTwiceItsTargetAlwaysFails(int count, int target, boolean fails) {
        Report report = new Report("proxy", false, new PrintWriter(output));

        report.count("repeats", count, target);

        assertThat(report.hasFailed()).isEqualTo(fails);
    }

    @Test
    void aLowerRateThanStocksIsNoGain() {
        Report report = new Report("restart", false, new PrintWriter(output));
        report.addUnsaved(105);

        report.compare("restart", new Sides<>(STOCK, new Tally(700, 0, 105)), 10);

        assertThat(report.hasFailed()).isTrue();
    }

    @Test
    void aFailedCheckNamesBothValuesAndOutlastsLaterChecks() throws InterruptedException {
        Report report = new Report("operations", false, new PrintWriter(output));

        report.check("first", () -> Report.requireEqual("offset", 1, 2));
        report.check("second", () -> Report.requireEqual("offset", 2, 2));

        assertThat(report.hasFailed()).isTrue();
        assertThat(output.toString()).contains("offset: 1, expected 2", "second");
    }
}
