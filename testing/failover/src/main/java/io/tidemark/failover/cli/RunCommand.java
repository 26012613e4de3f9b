package io.tidemark.failover.cli;

import io.tidemark.failover.fault.FaultCatalog;
import io.tidemark.failover.report.ReportPage;
import io.tidemark.failover.report.RunResults;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.FaultResult;
import io.tidemark.failover.run.FaultRun;
import io.tidemark.failover.run.RoundResult;
import io.tidemark.failover.run.RunPlan;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ScriptLauncher;
import io.tidemark.testkit.load.LoadShape;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code failover run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Runs faults, each on its own cluster, and checks the client histories.")
final class RunCommand implements Callable<Integer> {

    private static final String ALL = "all";

    /** JVM options that favor a fast start over peak speed. */
    private static final List<String> SHORT_LIVED = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /** The end of a round waits for every node's consumerOffset.json. */
    private static final Map<String, String> PUBLISHED_SOON = Map.of("flushConsumerOffsetInterval", "1000");

    /** The same for clusters that share their CPUs. With shorter timeouts they would hold elections constantly. */
    private static final Map<String, String> PATIENT = Map.of(
            "flushConsumerOffsetInterval", "1000", "electionTimeoutMillis", "1000", "electionJitterMillis", "300");

    private static final int QUICK_ROUNDS = 1;
    private static final int QUICK_SECONDS = 4;
    private static final int FULL_ROUNDS = 20;
    private static final int FULL_SECONDS = 20;

    private final PrintWriter out;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FAULT", arity = "1..*", description = "Fault ids from 'list', such as F2, or 'all'.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--quick",
            description =
                    "Short rounds under a light load, just enough for the main variants of each fault. Gaps are not checked.")
    private boolean quick;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of each fault (default: 20; quick: 1 to 6, by fault).")
    private Optional<Integer> rounds = Optional.empty();

    @Option(
            names = "--seconds",
            paramLabel = "T",
            description = "Minimum round length, in seconds (default: 20; quick: 4).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of faults to run in parallel, each on its own cluster. Above 1, time "
                    + "limits are not checked (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--crowded",
            description = "Use 180 clients in lockstep, for more operations in the same CPU time. Time "
                    + "limits are not checked.")
    private boolean crowded;

    @Option(
            names = "--heavy",
            description =
                    "Use 56 clients without pauses, to compare gaps and terms with those of another --tree. Time limits are not checked.")
    private boolean heavy;

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "512m",
            description = "JVM heap size of each node (default: ${DEFAULT-VALUE}).")
    private String heap = "";

    @Option(names = "--tree", paramLabel = "DIR", description = "Run the nodes of this built tree (default: this one).")
    private Path tree = Machine.tree();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    RunCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws Exception {
        if (jobs < 1) {
            throw wrong("--jobs=" + jobs + ", expected at least 1");
        }
        if (!Files.isExecutable(tree.resolve("scripts/server")) && !tree.equals(Machine.tree())) {
            throw wrong("--tree=" + tree + ", expected a built tree of Tidemark");
        }
        List<Fault> faults = faults();
        RunPlan plan = plan();
        Files.createDirectories(directory.path());
        ScriptLauncher launcher = new ScriptLauncher(tree, heap, quick || crowded ? SHORT_LIVED : List.of());
        out.printf("failover: %d faults, seed %d, results in %s%n", faults.size(), plan.seed(), directory.path());
        String command = command(plan) + (tree.equals(Machine.tree()) ? "" : " --tree " + tree);
        RunResults results = RunResults.begun(command, Machine.commit(), Machine.description(), plan.seed());
        results = run(faults, plan, launcher, results);
        Path page = new ReportPage(results).write(directory.path());
        out.printf("failover: %s, report in %s%n", results.isGood() ? "nothing failed" : "FAILED", page);
        out.printf("failover: %s%n", results.totals());
        return results.isGood() ? 0 : 1;
    }

    /** Runs the faults with the requested parallelism, and returns their results in the given order. */
    private RunResults run(List<Fault> faults, RunPlan plan, ScriptLauncher launcher, RunResults before)
            throws IOException, InterruptedException {
        if (jobs > 1) {
            // Otherwise an exception in one fault's thread would fail another thread's wait.
            Awaitility.doNotCatchUncaughtExceptionsByDefault();
        }
        SortedMap<Integer, FaultResult> done = new TreeMap<>();
        ExecutorService workers = Executors.newFixedThreadPool(jobs);
        try {
            CompletionService<Ended> running = new ExecutorCompletionService<>(workers);
            for (int i = 0; i < faults.size(); i++) {
                int number = i;
                var unused = running.submit(() -> new Ended(number, run(faults.get(number), plan, launcher)));
            }
            RunResults results = before;
            while (done.size() < faults.size()) {
                Ended ended = running.take().get();
                done.put(ended.number(), ended.result());
                tell(ended.result());
                results = before;
                for (FaultResult result : done.values()) {
                    results = results.with(result);
                }
                results.write(directory.path());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a fault ended without a result", e.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    /** A fault's result, with its place among the others. */
    private record Ended(int number, FaultResult result) {}

    private FaultResult run(Fault fault, RunPlan common, ScriptLauncher launcher) throws InterruptedException {
        RunPlan plan = quick ? quickPlan(fault, common) : common;
        Path own = directory.path().resolve(fault.id());
        return new FaultRun(fault, plan, own, launcher, round -> progress(fault, plan, round)).run();
    }

    private RunPlan quickPlan(Fault fault, RunPlan common) {
        RunPlan plan = common.withRounds(rounds.orElse(fault.quickRounds()));
        return fault.quickElectionTimeout().map(plan::withElectionTimeout).orElse(plan);
    }

    private void progress(Fault fault, RunPlan plan, RoundResult round) {
        out.printf(
                Locale.ROOT,
                "%-4s round %d/%d  %,d operations  gap %.0f ms  %s  %s%n",
                fault.id(),
                round.number(),
                plan.rounds(),
                round.operations(),
                round.gapMillis(),
                round.isGood() ? "valid" : "FAILED",
                String.join("; ", round.proofs()));
    }

    private void tell(FaultResult result) {
        if (result.isSkipped()) {
            out.printf("%-4s skipped: %s%n", result.id(), result.skipped());
        }
        result.allExcused()
                .forEach(unkept ->
                        out.printf("%-4s not checked, since the machine may be busy: %s%n", result.id(), unkept));
        result.allFailures().forEach(failure -> out.printf("%-4s FAILED %s%n", result.id(), failure));
        if (result.rounds().stream().anyMatch(round -> !round.isGood())) {
            out.printf(
                    "%-4s its history, logs and data: %s%n",
                    result.id(), directory.path().resolve(result.id()));
        } else if (!result.isGood()) {
            out.printf(
                    "%-4s its logs and data: %s%n",
                    result.id(), directory.path().resolve(result.id()));
        }
    }

    private RunPlan plan() {
        int length = seconds.orElse(quick ? QUICK_SECONDS : FULL_SECONDS);
        try {
            return new RunPlan(
                    rounds.orElse(quick ? QUICK_ROUNDS : FULL_ROUNDS),
                    seed.value(),
                    Duration.ofSeconds(length),
                    shape(),
                    settings(),
                    !quick && !crowded && !heavy && jobs == 1,
                    !crowded && !heavy && jobs == 1);
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    private Map<String, String> settings() {
        if (crowded) {
            return PATIENT;
        }
        return quick ? PUBLISHED_SOON : Map.of();
    }

    private LoadShape shape() {
        if (crowded) {
            return LoadShape.CROWDED;
        }
        if (heavy) {
            return LoadShape.HEAVY;
        }
        return quick ? LoadShape.LIGHT : LoadShape.STEADY;
    }

    private List<Fault> faults() {
        Map<String, Fault> faults = new LinkedHashMap<>();
        for (String name : names) {
            for (Fault fault : name.equals(ALL) ? FaultCatalog.all() : List.of(named(name))) {
                faults.putIfAbsent(fault.id(), fault); // one directory each
            }
        }
        return List.copyOf(faults.values());
    }

    private Fault named(String name) {
        return FaultCatalog.named(name)
                .orElseThrow(() -> wrong(name + ": there is no such fault; see 'failover list'"));
    }

    private String command(RunPlan plan) {
        return "scripts/failover run %s%s%s%s%s%s --seconds %d --seed %d --heap %s"
                .formatted(
                        String.join(" ", names),
                        quick ? " --quick" : "",
                        crowded ? " --crowded" : "",
                        heavy ? " --heavy" : "",
                        jobs > 1 ? " --jobs " + jobs : "",
                        quick && rounds.isEmpty() ? "" : " --rounds " + plan.rounds(),
                        plan.length().toSeconds(),
                        plan.seed(),
                        heap);
    }

    private ParameterException wrong(@Nullable String message) {
        return new ParameterException(spec.commandLine(), String.valueOf(message));
    }
}
