package io.tidemark.failover.cli;

import io.tidemark.failover.bug.BugDrill;
import io.tidemark.failover.bug.BugVerdict;
import io.tidemark.failover.bug.SeededBug;
import io.tidemark.failover.fault.FaultCatalog;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.RunPlan;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.ScriptLauncher;
import io.tidemark.testkit.load.LoadShape;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code failover bugs}. */
@Command(
        name = "bugs",
        mixinStandardHelpOptions = true,
        description = "Injects seeded bugs into the nodes, one at a time, and reports which fault catches each.")
final class BugsCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "BUG", arity = "0..*", description = "Bug numbers (default: all).")
    private List<Integer> numbers = new ArrayList<>();

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description = "Run this fault instead of the one expected to catch the bug.")
    private Optional<String> faultId = Optional.empty();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Maximum rounds per bug (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "T",
            defaultValue = "8",
            description = "Minimum round length, in seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    BugsCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws Exception {
        List<SeededBug> bugs = bugs();
        RunPlan plan = plan();
        BugDrill drill = new BugDrill(Machine.tree(), new ScriptLauncher(Machine.tree(), "512m", List.of()));
        Files.createDirectories(directory.path());
        out.printf("failover: %d bugs, seed %d, results in %s%n", bugs.size(), plan.seed(), directory.path());
        boolean good = true;
        for (SeededBug bug : bugs) {
            good &= tell(run(drill, bug, plan));
        }
        out.printf(
                "failover: %s%n",
                good ? "every bug that this machine can try was caught" : "FAILED: a bug was not caught");
        return good ? 0 : 1;
    }

    private RunPlan plan() {
        try {
            return new RunPlan(rounds, seed.value(), Duration.ofSeconds(seconds), LoadShape.STEADY, Map.of(), false);
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    private BugVerdict run(BugDrill drill, SeededBug bug, RunPlan plan) throws Exception {
        String id = faultId.orElse(bug.faultId());
        Fault fault =
                FaultCatalog.named(id).orElseThrow(() -> wrong(id + ": there is no such fault; see 'failover list'"));
        Path own = directory.path().resolve("bug-" + bug.number());
        ClusterNode.deleteTree(own);
        BugVerdict verdict = drill.run(bug, fault, plan, own);
        if (verdict.isGood()) {
            ClusterNode.deleteTree(own);
        }
        return verdict;
    }

    private boolean tell(BugVerdict verdict) {
        SeededBug bug = verdict.bug();
        out.printf(
                "bug %d, %s: %s by %s in round %d: %s%n",
                bug.number(),
                bug.title(),
                verdict.kind(),
                faultId.orElse(bug.faultId()),
                verdict.rounds(),
                verdict.words());
        return verdict.isGood();
    }

    private List<SeededBug> bugs() {
        if (numbers.isEmpty()) {
            return List.of(SeededBug.values());
        }
        return numbers.stream()
                .map(number -> SeededBug.numbered(number)
                        .orElseThrow(() -> wrong(number + ": there is no such bug, 1 to " + SeededBug.values().length)))
                .toList();
    }

    private ParameterException wrong(@Nullable String message) {
        return new ParameterException(spec.commandLine(), String.valueOf(message));
    }
}
