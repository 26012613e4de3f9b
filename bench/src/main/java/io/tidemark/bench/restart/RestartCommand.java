package io.tidemark.bench.restart;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.report.Machine;
import io.tidemark.testkit.table.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code scripts/compare restart}. */
@Command(
        name = "compare restart",
        description =
                "Starts a node of this tree and one of an older tree at the same moment, after kill -9, and compares"
                        + " their times to the first commit.")
public final class RestartCommand implements Callable<Integer> {
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration WARM_ROUND = Duration.ofSeconds(10);

    private final PrintWriter out;
    private final Table table = PairedFigures.table();

    @Parameters(index = "0", paramLabel = "OLD-TREE", description = "A built tree of 0.3.0 or later.")
    private Path oldTree = Path.of("");

    @Parameters(index = "1..*", paramLabel = "CASE", description = "${COMPLETION-CANDIDATES} (default: all).")
    private List<RestartCase> cases = new ArrayList<>();

    @Option(names = "--rounds", paramLabel = "N", description = "Pairs of starts per case (default: ${DEFAULT-VALUE}).")
    private int rounds = 7;

    @Option(names = "--alone", description = "Also start the nodes in turn, so that each has the whole machine.")
    private boolean alone;

    @Option(names = "--warm", description = "Also warm the restarted nodes up, and compare their CPU time per commit.")
    private boolean warm;

    @Option(names = "--keep", description = "Keep the nodes' logs and data.")
    private boolean keep;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private RestartCommand(PrintWriter out) {
        this.out = out;
    }

    /** Runs the benchmark and exits with its exit code. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RestartCommand(new PrintWriter(System.out, true, UTF_8))).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (rounds < 1) {
            throw new CommandLine.ParameterException(
                    new CommandLine(this), "--rounds=" + rounds + ", expected at least 1");
        }
        Path directory =
                Files.createTempDirectory(Machine.tree().resolve("bench").resolve("target"), "restart-");
        out.printf("Commit %s against %s on %s%n", Machine.commit(), oldTree, Machine.description());
        for (RestartCase stored : cases.isEmpty() ? EnumSet.allOf(RestartCase.class) : EnumSet.copyOf(cases)) {
            try (RestartedNode ours = new RestartedNode(Machine.tree(), directory.resolve(stored + "-new"), stored);
                    RestartedNode old = new RestartedNode(oldTree, directory.resolve(stored + "-old"), stored)) {
                List<RestartedNode> nodes = List.of(ours, old);
                out.printf("Preparing %s in %s ...%n", stored, directory);
                out.printf("Measuring with positions=%s ...%n", Concurrently.map(nodes, 2, RestartedNode::prepare));
                if (alone) {
                    compareStarts(stored, nodes, false);
                }
                compareStarts(stored, nodes, true);
                if (warm) {
                    compareWarm(stored, nodes);
                }
            }
        }
        table.markdown().forEach(out::println);
        if (!keep) {
            ClusterNode.deleteTree(directory);
        }
        return CommandLine.ExitCode.OK;
    }

    private void compareStarts(RestartCase stored, List<RestartedNode> nodes, boolean together)
            throws IOException, InterruptedException, ExecutionException {
        PairedFigures cpu = new PairedFigures();
        PairedFigures wall = new PairedFigures();
        for (int round = 0; round < rounds; round++) {
            List<RestartedNode.Start> starts = new ArrayList<>();
            for (List<RestartedNode> group :
                    together ? List.of(nodes) : nodes.stream().map(List::of).toList()) {
                for (RestartedNode node : nodes) {
                    node.restore();
                }
                starts.addAll(Concurrently.map(group, 2, RestartedNode::start));
                for (RestartedNode node : group) {
                    node.requireAllPositions();
                }
            }
            cpu.add(starts.get(0).cpuSeconds(), starts.get(1).cpuSeconds());
            wall.add(starts.get(0).wallSeconds(), starts.get(1).wallSeconds());
        }
        cpu.addTo(table, stored, together ? "CPU time, s" : "CPU time alone, s");
        wall.addTo(table, stored, together ? "wall time, s" : "wall time alone, s");
    }

    private void compareWarm(RestartCase stored, List<RestartedNode> nodes)
            throws InterruptedException, ExecutionException {
        Concurrently.map(nodes, 2, node -> node.load(WARM_UP));
        PairedFigures cpu = new PairedFigures();
        for (int round = 0; round < rounds; round++) {
            List<Double> micros = Concurrently.map(nodes, 2, node -> node.load(WARM_ROUND));
            cpu.add(micros.get(0), micros.get(1));
        }
        cpu.addTo(table, stored, "CPU time per commit when warm, µs");
    }
}
