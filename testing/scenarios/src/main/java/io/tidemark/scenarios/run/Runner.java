package io.tidemark.scenarios.run;

import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs scenarios, each in its own directory. The files of a failed scenario stay until its next run. Thread-safe. */
public record Runner(Path directory, Options options, PrintWriter out) {

    private static final int ATTEMPTS_MAX = 3;

    /** How a scenario ended. */
    public enum Verdict {
        PASSED,
        FAILED,
        SKIPPED
    }

    /** A scenario's verdict and its lines of the results table. */
    public record Result(Verdict verdict, List<Comparison> comparisons) {}

    /** Runs one scenario, again if its fault does not take place, and ends all its processes. */
    public Result run(Scenario scenario) throws IOException {
        return run(scenario, 1);
    }

    private Result run(Scenario scenario, int attempt) throws IOException {
        Path own = directory.resolve(scenario.name());
        ClusterNode.deleteTree(own);
        Files.createDirectories(own);
        Report report = new Report(scenario.name(), options.judgeTiming(), out);
        Verdict verdict = Verdict.PASSED;
        try (Stage stage = new Stage(own, options, report)) {
            try {
                scenario.run(stage);
            } finally {
                stage.checkWarnings();
            }
        } catch (MissingToolException e) {
            report.note("skipped: " + e.getMessage());
            verdict = Verdict.SKIPPED;
        } catch (Exception e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            Files.writeString(own.resolve("failure.txt"), trace.toString());
            report.fail(e.toString());
        }
        if (report.hasMissedFault() && !report.hasFailed()) {
            if (attempt < ATTEMPTS_MAX) {
                report.note("the fault did not take place; trying again");
                return run(scenario, attempt + 1);
            }
            report.fail("the fault did not take place in " + attempt + " attempts");
        }
        if (report.hasFailed()) {
            report.note("logs and data: " + own);
            return new Result(Verdict.FAILED, report.comparisons());
        }
        ClusterNode.deleteTree(own);
        return new Result(verdict, report.comparisons());
    }
}
