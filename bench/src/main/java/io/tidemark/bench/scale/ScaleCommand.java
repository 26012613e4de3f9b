package io.tidemark.bench.scale;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** The options of {@code scripts/scale}, and the cluster that it starts. */
@Command(
        name = "scale",
        showDefaultValues = true,
        sortOptions = false,
        description = {
            "Starts three nodes on this machine and loads them with simulated brokers that send the broker plug-in's "
                    + "requests. Each broker claims its name, imports its positions, keeps a watch open, reports its "
                    + "queues every 5 s and sends one write at a time with the positions that have moved.",
            "",
            "The load holds if every move is durable within " + ScaleResult.LAG_MILLIS_MAX
                    + " ms, no node's consumerOffset.json gets older than " + ScaleResult.FILE_AGE_MILLIS_MAX
                    + " ms, the leader does not change and all stored offsets are correct. Each node gets a heap of "
                    + "512 MB plus 100 bytes per position.",
            "",
            "In an overload, the throughput must stay at " + OverloadResult.PEAK_PERCENT_MIN
                    + " %% of its peak, and every broker must have a write "
                    + "acknowledged every " + OverloadResult.STALL_MILLIS_MAX
                    + " ms. No promotion or synchronous commit may take longer than that. The lag must be normal "
                    + OverloadResult.RECOVERY_MILLIS_MAX + " ms after the end."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the load held",
            "1:the run failed, or stored offsets are wrong",
            "2:usage error",
            "3:the load did not hold"
        })
final class ScaleCommand implements Callable<Integer> {

    static final int DID_NOT_HOLD = 3;

    private static final int NODES = 3;

    private final PrintWriter out;

    @Option(names = "--brokers", paramLabel = "N", description = "Number of brokers.")
    private int brokers = 200;

    @Option(names = "--positions", paramLabel = "N", description = "Positions of all brokers together, in rows of 16.")
    private int positions = 1_000_000;

    @Option(names = "--moving", paramLabel = "PERCENT", description = "Share of the positions that move each second.")
    private double movingPercent = 5;

    @Option(
            names = "--pause-millis",
            paramLabel = "N",
            description =
                    "Shortest time between the starts of two writes of one broker (default: the plug-in's). Nodes can ask for more.",
            showDefaultValue = CommandLine.Help.Visibility.NEVER)
    private Optional<Integer> pauseMillis = Optional.empty();

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of load before the measurement; the first two thirds have a tenth of it.")
    private int warmUpSeconds = 90;

    @Option(names = "--seconds", paramLabel = "N", description = "Seconds of measurement.")
    private int seconds = 60;

    @Option(
            names = "--overload",
            paramLabel = "N",
            description = "Seconds of overload after the measurement, followed by " + Measurements.RECOVERY_SECONDS
                    + " s of the usual load.")
    private int overloadSeconds;

    @Option(
            names = "--overload-factor",
            paramLabel = "N",
            description = "How many times as many positions move in the overload.")
    private int overloadFactor = 2;

    @Option(
            names = "--throttle",
            paramLabel = "PERCENT",
            description =
                    "Share of each 100 ms in which the nodes run during the overload, as under a container's CPU limit.")
    private int runningPercent = 100;

    @Option(names = "--slaves", description = "Give each broker a slave that follows its offsets.")
    private boolean slaves;

    @Option(
            names = "--tree",
            paramLabel = "DIR",
            description = "The built tree whose nodes run, such as an older release.")
    private Path tree = Machine.tree();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            description = "A setting for all nodes, as in tidemark.conf. May be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where the run creates a directory for the nodes' files. It is kept only if the run fails.")
    private Path parent = Machine.tree().resolve("bench").resolve("target");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private ScaleCommand(PrintWriter out) {
        this.out = out;
    }

    static CommandLine commandLine(PrintWriter out) {
        return new CommandLine(new ScaleCommand(out)).setOut(out);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ScalePlan plan;
        ScriptLauncher launcher;
        try {
            int pause = pauseMillis.orElseGet(() -> ScalePlan.pluginPauseMillis(brokers, positions, movingPercent));
            plan = new ScalePlan(
                    brokers,
                    positions,
                    movingPercent,
                    pause,
                    warmUpSeconds,
                    seconds,
                    new ScalePlan.Overload(overloadSeconds, overloadFactor, runningPercent),
                    slaves);
            launcher = new ScriptLauncher(tree, plan.heapMegabytes() + "m", List.of());
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(commandLine(out), e.getMessage(), e);
        }
        out.printf(
                Locale.ROOT,
                "%,d brokers, %,d positions, %s %% moving each second, pause %d ms%n%s on %s%n",
                brokers,
                positions,
                movingPercent,
                plan.pauseMillis(),
                tree.equals(Machine.tree()) ? "Commit " + Machine.commit() : "The nodes of " + tree,
                Machine.description());
        Path directory = Files.createTempDirectory(Files.createDirectories(parent.toAbsolutePath()), "scale-");
        int exitCode = ExitCode.SOFTWARE;
        try {
            ScaleResult result = measure(plan, launcher, directory);
            out.printf("%n%s", result.report());
            if (result.wrongRows() == 0) {
                exitCode = result.shortfalls().isEmpty() ? ExitCode.OK : DID_NOT_HOLD;
                ClusterNode.deleteTree(directory);
                return exitCode;
            }
        } catch (ExecutionException | IOException e) {
            out.println("The run failed: " + e.getMessage());
        }
        out.println("The nodes' logs and data are in " + directory);
        return exitCode;
    }

    private ScaleResult measure(ScalePlan plan, ScriptLauncher launcher, Path directory)
            throws IOException, InterruptedException, ExecutionException {
        try (LocalCluster cluster = new LocalCluster(directory, Collections.nCopies(NODES, "127.0.0.1"), launcher)) {
            cluster.set("positionsMax", Long.toString(3L * plan.positions()));
            settings.forEach(cluster::set);
            cluster.form();
            try (ScaleRun run = new ScaleRun(plan, cluster, out)) {
                return run.run();
            }
        }
    }
}
