package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.catalog.ScenarioCatalog;
import io.tidemark.scenarios.failures.FailureScenarios;
import io.tidemark.scenarios.resets.ResetScenarios;
import io.tidemark.scenarios.run.Comparison;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.ResultsTable;
import io.tidemark.scenarios.run.Runner;
import io.tidemark.scenarios.run.Runner.Result;
import io.tidemark.scenarios.run.Runner.Verdict;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.SafetyScenarios;
import io.tidemark.scenarios.saves.SaveScenarios;
import io.tidemark.scenarios.survivor.SurvivorScenarios;
import io.tidemark.scenarios.verdict.VerdictScenarios;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code scenarios run}. */
@Command(name = "run", mixinStandardHelpOptions = true, description = "Runs scenarios, each in its own deployment.")
final class RunCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "NAME",
            arity = "1..*",
            description =
                    "Scenario names from 'list'; 'safety' for those that show that the plug-in is never worse than stock; "
                            + "'failures' for power cuts, partitions, pauses and fail-backs; "
                            + "'resets' for resets that meet restarts, failovers and unusual consumers; "
                            + "'saves' for brokers that end while they save their offsets; "
                            + "'survivors' for consumers that outlive their master; "
                            + "'verdicts' for those that test 'tidemark brokers check'; "
                            + "'delayed' for those with delayed, retried, timer and transactional messages; or 'all'.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of kills in scenarios that count duplicates, spread evenly over the stock broker's "
                    + "flush cycle (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(
            names = "--judge-ratios",
            description = "Also fail if a target that depends on timing is missed: a ratio of duplicates or a delay. "
                    + "Use it on an idle machine.")
    private boolean judgeRatios;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Adds a line to the broker.conf of each broker with the plug-in.")
    private Map<String, String> pluginSettings = new LinkedHashMap<>();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    RunCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (kills < 1) {
            throw usageError("--kills=" + kills + ", expected at least 1");
        }
        Runner runner = new Runner(directory.path(), new Options(kills, judgeRatios, pluginSettings), out);
        List<Result> results = new ArrayList<>();
        for (Scenario scenario : selected()) {
            results.add(runner.run(scenario));
        }
        List<Comparison> comparisons = results.stream()
                .flatMap(result -> result.comparisons().stream())
                .toList();
        if (!comparisons.isEmpty()) {
            out.printf("%n%s%n", ResultsTable.format(comparisons));
        }
        long failed = count(results, Verdict.FAILED);
        out.printf(
                "scenarios: %d passed, %d failed, %d skipped%n",
                count(results, Verdict.PASSED), failed, count(results, Verdict.SKIPPED));
        return failed == 0 ? 0 : 1;
    }

    private List<Scenario> selected() {
        Map<String, Scenario> selected = new LinkedHashMap<>();
        for (String name : names) {
            List<Scenario> matches = switch (name) {
                case "all" -> ScenarioCatalog.all();
                case "safety" -> SafetyScenarios.all();
                case "failures" -> FailureScenarios.all();
                case "resets" -> ResetScenarios.all();
                case "saves" -> SaveScenarios.all();
                case "survivors" -> SurvivorScenarios.all();
                case "verdicts" -> VerdictScenarios.all();
                case "delayed" -> ScenarioCatalog.delayed();
                default ->
                    ScenarioCatalog.all().stream()
                            .filter(scenario -> name.equals(scenario.name()))
                            .toList();
            };
            if (matches.isEmpty()) {
                throw usageError("there is no scenario " + name + "; see 'scripts/dev/scenarios list'");
            }
            matches.forEach(scenario -> selected.putIfAbsent(scenario.name(), scenario));
        }
        return List.copyOf(selected.values());
    }

    private static long count(List<Result> results, Verdict verdict) {
        return results.stream().filter(result -> result.verdict() == verdict).count();
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
