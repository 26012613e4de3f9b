package io.tidemark.scenarios.cli;

import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.chaos.Chaos;
import io.tidemark.scenarios.chaos.FaultKind;
import io.tidemark.scenarios.chaos.Plan;
import io.tidemark.scenarios.chaos.Setup;
import io.tidemark.scenarios.chaos.Topology;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Options;
import io.tidemark.scenarios.run.Runner;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code scenarios chaos}. */
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        description =
                "Injects a random sequence of faults into real brokers and three nodes, and into a stock twin. Fails on a lost message, "
                        + "a false notice, or a repeat that the plug-in must prevent.")
final class ChaosCommand implements Callable<Integer> {

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--seed", paramLabel = "N", description = "Determines the sequence of faults (default: random).")
    private long seed = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

    @Option(
            names = "--faults",
            paramLabel = "N",
            description = "Number of faults in each deployment (default: ${DEFAULT-VALUE}, which covers every kind).")
    private int faults = FaultKind.values().length;

    @Option(
            names = "--deployment",
            paramLabel = "NAME",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES} (default: all that the release has, one after the other).")
    private List<Topology> topologies = new ArrayList<>();

    @Option(
            names = "--rocketmq",
            paramLabel = "VERSION",
            converter = ReleaseConverter.class,
            description = "RocketMQ's release, such as 4.9 or 5.5 (default: 5.3).")
    private Distribution release = Distribution.V5_3;

    @Option(
            names = "--only",
            paramLabel = "KIND",
            split = ",",
            description = "Draws only these of ${COMPLETION-CANDIDATES}.")
    private List<FaultKind> only = new ArrayList<>();

    @Option(names = "--delayed", description = "Sends each message through a delay level.")
    private boolean delayed;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Adds a line to each broker.conf.")
    private Map<String, String> brokerSettings = new LinkedHashMap<>();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    ChaosCommand(PrintWriter out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        if (faults < 1) {
            throw usageError("--faults=" + faults + ", expected at least 1");
        }
        Runner runner = new Runner(directory.path(), new Options(1, false), out);
        int passed = 0;
        int failed = 0;
        int skipped = 0;
        for (Chaos run : runs()) {
            boolean hasFailed = runner.run(run).verdict() == Runner.Verdict.FAILED;
            passed += run.passed();
            // A run can also fail before its first fault, or after its last.
            failed += Math.max(run.failed(), hasFailed ? 1 : 0);
            skipped += faults - run.passed() - run.failed();
        }
        out.printf("scenarios: %d passed, %d failed, %d skipped%n", passed, failed, skipped);
        return failed == 0 ? 0 : 1;
    }

    private List<Chaos> runs() {
        Stream<Topology> selected = topologies.isEmpty()
                ? Stream.of(Topology.values()).filter(topology -> topology.existsIn(release))
                : topologies.stream().distinct();
        return selected.map(topology -> run(topology)).toList();
    }

    private Chaos run(Topology topology) {
        if (!topology.existsIn(release)) {
            throw usageError("RocketMQ " + release.version() + " has no " + topology + "; choose another --deployment");
        }
        List<FaultKind> kinds = Stream.of(FaultKind.values())
                .filter(kind -> topology.supports(kind) && (only.isEmpty() || only.contains(kind)))
                .toList();
        if (kinds.isEmpty()) {
            throw usageError(
                    "the deployment " + topology + " supports none of " + only + "; choose another --deployment");
        }
        Setup setup = new Setup(topology, release, delayed ? Workload.DELAYED : Workload.PLAIN, brokerSettings);
        return new Chaos(setup, new Plan(seed, kinds, faults));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(requireNonNull(spec).commandLine(), message);
    }
}
