package io.tidemark.bench.load;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TlsOptions;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code scripts/dev/load}. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = {
            "Sends RocketMQ requests to servers, at maximum throughput or a fixed rate, and reports" + " latency.",
            "",
            "Commits each position once, warms up, and then measures."
        },
        footer = {
            "",
            "Examples:",
            "  scripts/dev/load --server 127.0.0.1:10921                          8 connections, 64 in flight on each",
            "  scripts/dev/load --server 127.0.0.1:10921 --in-flight 1024 --seconds 60 --json result.json",
            "  scripts/dev/load --server 127.0.0.1:10921 --rate 20000             open loop at 20,000 " + "requests/s",
            "  scripts/dev/load --server 127.0.0.1:10921 --queries 100            only linearizable " + "queries",
            "  scripts/dev/load --server 127.0.0.1:10921 --batches 100            only batches of 16 " + "positions",
            "  scripts/dev/load --server 127.0.0.1:10921 --through follower       the same through a follower",
            "  scripts/dev/load --server 127.0.0.1:10921 --tls-ca ca.crt          the same with TLS"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:finished without errors", "1:error responses, or a connection failed", "2:usage error"})
final class LoadCommand implements Callable<Integer> {

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);

    /** The property that the script sets if the output is a terminal. */
    private static final String TERMINAL = "tidemark.terminal";

    /** Which nodes the load goes through. */
    private enum Through {
        leader,
        follower,
        given
    }

    private final PrintWriter out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--server",
            required = true,
            split = ",",
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "A node's client address. With several addresses, each is asked in turn for the leader.")
    private List<ServerAddress> servers = List.of();

    @Option(
            names = "--through",
            paramLabel = "WHICH",
            defaultValue = "leader",
            description = "Where to send the load: leader, follower, or given. 'given' uses the servers "
                    + "as listed, which need not be Tidemark nodes, but must respond with binary "
                    + "headers and have the topic 'load' and the groups group_000000 and so on "
                    + "(default: ${DEFAULT-VALUE}).")
    private Through through = Through.leader;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description =
                    "Use TLS, and trust the CA certificates in this PEM file. No client certificate" + " is sent.")
    private Optional<Path> authorities = Optional.empty();

    @Option(
            names = "--connections",
            paramLabel = "N",
            defaultValue = "8",
            description = "Number of connections (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            defaultValue = "64",
            description = "Maximum requests in flight per connection (default: ${DEFAULT-VALUE}).")
    private int inFlight;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Total requests per second in an open loop, where latency is measured from when"
                    + " a request was due. 0 selects a closed loop, which sends a request after each "
                    + "response (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--queries",
            paramLabel = "PERCENT",
            defaultValue = "0",
            description =
                    "Percentage of requests that query a position; the others commit (default: " + "${DEFAULT-VALUE}).")
    private int queries;

    @Option(names = "--stale", description = "Use stale reads for queries.")
    private boolean stale;

    @Option(
            names = "--batches",
            paramLabel = "PERCENT",
            defaultValue = "0",
            description = "Percentage of requests that commit a batch of positions, with the same offsets each "
                    + "time (default: ${DEFAULT-VALUE}).")
    private int batches;

    @Option(
            names = "--batch-positions",
            paramLabel = "N",
            defaultValue = "16",
            description = "Positions per batch (default: ${DEFAULT-VALUE}).")
    private int batchPositions;

    @Option(
            names = "--groups",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Consumer groups, at least as many as connections (default: ${DEFAULT-VALUE}).")
    private int groups;

    @Option(
            names = "--queues",
            paramLabel = "N",
            defaultValue = "8",
            description = "Positions per group (default: ${DEFAULT-VALUE}).")
    private int queues;

    @Option(names = "--seed", paramLabel = "S", description = "Random seed (default: a new seed for each run).")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "5",
            description = "Warm-up time before the measurement (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            defaultValue = "15",
            description = "Measurement time (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Load generator threads (default: one per CPU, at most one per connection).")
    private Optional<Integer> threads = Optional.empty();

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the result to this file as JSON.")
    private Optional<Path> json = Optional.empty();

    LoadCommand(PrintWriter out) {
        this.out = out;
    }

    static CommandLine commandLine(PrintWriter out) {
        return new CommandLine(new LoadCommand(out))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(out)
                .setExecutionExceptionHandler(LoadCommand::tell);
    }

    /** Reports an unreachable or failing server as an error. Any other exception is a bug, and gets a stack trace. */
    private static int tell(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
        if (failure instanceof IOException || failure instanceof TidemarkException) {
            String cause = failure.getCause() == null ? "" : " (" + failure.getCause() + ")";
            command.getErr().println("load: " + failure.getMessage() + cause);
            return CommandLine.ExitCode.SOFTWARE;
        }
        throw failure;
    }

    @Override
    public Integer call() throws Exception {
        LoadPlan plan = plan();
        Optional<SslContext> tls = tls();
        List<ServerAddress> chosen = chosen();
        out.printf(
                "load: %d connections%s of %d in flight to %s, seed %d%n",
                plan.connections(), tls.isPresent() ? " with TLS" : "", plan.inFlight(), chosen, plan.seed());
        ProgressLine progress = new ProgressLine(out, Boolean.getBoolean(TERMINAL));
        LoadResult result = new LoadRun(plan, chosen, tls, progress).run();
        progress.end();
        result.lines().forEach(out::println);
        if (json.isPresent()) {
            result.write(json.get());
        }
        return result.isGood() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private LoadPlan plan() {
        try {
            return new LoadPlan(
                    connections,
                    inFlight,
                    rate,
                    new OperationMix(queries, batches),
                    batchPositions,
                    groups,
                    queues,
                    (stale ? Consistency.STALE : Consistency.LINEARIZABLE).name(),
                    seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1_000_000)),
                    warmUpSeconds,
                    seconds,
                    threads.orElseGet(
                            () -> Math.min(connections, Runtime.getRuntime().availableProcessors())));
        } catch (IllegalArgumentException e) {
            throw wrong(e);
        }
    }

    private Optional<SslContext> tls() throws IOException {
        if (authorities.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK) // the same that our clients use
                    .endpointIdentificationAlgorithm("HTTPS")
                    .trustManager(PemFile.read(authorities.get()).certificates())
                    .build());
        } catch (PemException e) {
            throw wrong(e);
        }
    }

    private ParameterException wrong(Exception cause) {
        if (spec == null) {
            throw new IllegalStateException("no command line was parsed", cause);
        }
        return new ParameterException(spec.commandLine(), cause.getMessage(), cause);
    }

    private List<ServerAddress> chosen() throws TidemarkException, IOException {
        if (through == Through.given) {
            return servers;
        }
        List<String> said = new ArrayList<>();
        for (ServerAddress server : servers) {
            try {
                NodeStatusBody status = status(server);
                said.add(server + " is " + status.role());
                if (through == Through.leader && !status.leaderClient().isEmpty()) {
                    return List.of(ServerAddress.parse(status.leaderClient()));
                }
                if (through == Through.follower && status.role().equals("FOLLOWER")) {
                    return List.of(server);
                }
            } catch (UnavailableException e) {
                said.add(String.valueOf(e.getMessage()));
            }
        }
        throw new IOException("no %s was found among the servers: %s".formatted(through, String.join("; ", said)));
    }

    private NodeStatusBody status(ServerAddress server) throws TidemarkException {
        Optional<TlsOptions> tls = authorities.map(TlsOptions::trusting);
        try (TidemarkConnection connection = TidemarkConnection.open(server, STATUS_TIMEOUT, tls, Optional.empty())) {
            return connection.status();
        }
    }
}
