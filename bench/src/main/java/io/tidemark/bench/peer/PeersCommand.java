package io.tidemark.bench.peer;

import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code scripts/dev/peers}. */
@Command(
        name = "peers",
        mixinStandardHelpOptions = true,
        description = {
            "Benchmarks Tidemark and comparable systems in turn, with the same workloads on this "
                    + "machine. Writes a table (peers.md, peers.json) and a chart (peers.svg).",
            "",
            "Measures the etcd on the PATH. Without one, it downloads Debian's package, which may be old.",
            "",
            "Machine performance varies from day to day, so compare figures only within one run."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:finished; unavailable systems were skipped",
            "1:a system could not be measured",
            "2:usage error"
        })
final class PeersCommand implements Callable<Integer> {

    private static final int QUICK_ROUNDS = 1;
    private static final int ROUNDS = 2;
    private static final int QUICK_SECONDS = 4;
    private static final int SECONDS = 8;
    private static final int QUICK_WARM_UP = 8;
    private static final int WARM_UP = 40;

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--quick", description = "Run one short round, which takes less than 10 minutes.")
    private boolean quick;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How many times each system is started and measured (default: 2; quick: 1).")
    private Optional<Integer> rounds = Optional.empty();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Measurement time per workload, in seconds (default: 8; quick: 4).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Warm-up time after each start, in seconds (default: 40; quick: 8).")
    private Optional<Integer> warmUp = Optional.empty();

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Measure only systems with these name prefixes, such as Tidemark,RocketMQ (default: " + "all).")
    private List<String> only = List.of();

    @Option(
            names = "--work",
            paramLabel = "WORK",
            split = ",",
            description = "Run only these workloads, such as 1x64,cold8x64,plug-in8x1024,clientread1x1 (default: all).")
    private List<String> workNames = List.of();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Output directory for the table and chart (default: bench/results for a "
                    + "complete, full-length run, otherwise bench/target/peers/results).")
    private Optional<Path> directory = Optional.empty();

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "Also measure the nodes of this built tree, such as an older release, in every round.")
    private Optional<Path> baseline = Optional.empty();

    PeersCommand(PrintWriter out) {
        this.out = out;
    }

    static CommandLine commandLine(PrintWriter out) {
        return new CommandLine(new PeersCommand(out)).setOut(out);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String commit = Machine.commit();
        List<Contestant> contestants = contestants(commit);
        PeersPlan plan = plan();
        Path results = directory.orElseGet(this::defaultDirectory).toAbsolutePath();
        PeersRun run = new PeersRun(
                plan, contestants, command(plan), commit, workDirectory().resolve("run"), results, out);
        boolean good = run.run();
        Path page = results.resolve("peers.md");
        out.printf("%n%s%npeers: written to %s%n", Files.readString(page), page);
        return good ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private PeersPlan plan() {
        try {
            return new PeersPlan(
                    rounds.orElse(quick ? QUICK_ROUNDS : ROUNDS),
                    Duration.ofSeconds(warmUp.orElse(quick ? QUICK_WARM_UP : WARM_UP)),
                    Duration.ofSeconds(seconds.orElse(quick ? QUICK_SECONDS : SECONDS)),
                    works());
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private List<Work> works() {
        List<String> names = Work.ALL.stream().map(PeersCommand::name).toList();
        workNames.stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw wrong("--work=%s, expected some of %s".formatted(name, names));
        });
        return Work.ALL.stream()
                .filter(work -> workNames.isEmpty() || workNames.contains(name(work)))
                .toList();
    }

    private List<Contestant> contestants(String commit) {
        Path tree = Machine.tree();
        List<Contestant> all = List.of(
                new TidemarkContestant(tree, "Tidemark " + commit, out),
                new RocketMqContestant(jars("rocketmq", "rocketmq-broker")),
                new EchoContestant(),
                new RawApplyContestant(),
                new RheaKvContestant(jars("rheakv", "jraft-rheakv-core"), sources("rheakv")),
                new KafkaContestant(jars("kafka", "kafka_2.13"), sources("kafka")),
                new EtcdContestant(jars("etcd", "jetcd-core"), sources("etcd")));
        List<String> titles = all.stream().map(Contestant::title).toList();
        only.stream()
                .filter(name -> titles.stream().noneMatch(title -> title.startsWith(name)))
                .findFirst()
                .ifPresent(name -> {
                    throw wrong("--only=%s, expected the beginning of one of %s".formatted(name, titles));
                });
        Stream<Contestant> chosen = all.stream()
                .filter(contestant -> only.isEmpty()
                        || only.stream().anyMatch(name -> contestant.title().startsWith(name)));
        return Stream.concat(chosen, baseline.map(this::baselineIn).stream()).toList();
    }

    private Contestant baselineIn(Path tree) {
        if (!Files.isExecutable(tree.resolve("scripts").resolve("server"))) {
            throw wrong("--baseline=%s has no scripts/server, expected a built tree of Tidemark".formatted(tree));
        }
        return new TidemarkContestant(tree, "baseline " + tree.getFileName(), out);
    }

    /** A partial or quick run does not replace the results of a full one. */
    private Path defaultDirectory() {
        boolean whole = !quick && only.isEmpty() && workNames.isEmpty() && baseline.isEmpty();
        return whole
                ? Machine.tree().resolve("bench").resolve("results")
                : workDirectory().resolve("results");
    }

    private String command(PeersPlan plan) {
        return "scripts/dev/peers --rounds %d --seconds %d --warm-up %d%s%s"
                .formatted(
                        plan.rounds(),
                        plan.counted().toSeconds(),
                        plan.warmUp().toSeconds(),
                        only.isEmpty() ? "" : " --only " + String.join(",", only),
                        workNames.isEmpty() ? "" : " --work " + String.join(",", workNames));
    }

    private ParameterException wrong(String message) {
        if (spec == null) {
            throw new IllegalStateException("no command line was parsed");
        }
        return new ParameterException(spec.commandLine(), message);
    }

    private static String name(Work work) {
        return work.title().replace(" ", "");
    }

    private static Path workDirectory() {
        return Machine.tree().resolve("bench").resolve("target").resolve("peers");
    }

    private static JarsOfPeer jars(String peer, String artifact) {
        return new JarsOfPeer(workDirectory().resolve(peer), artifact);
    }

    private static Path sources(String peer) {
        return Machine.tree().resolve("bench").resolve("peers").resolve(peer);
    }
}
