package io.tidemark.cli.scan;

import io.tidemark.advice.ScanReport;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.ExplainOption;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerTables;
import io.tidemark.client.BrokerTables.Registration;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark scan}. */
@Command(
        name = "scan",
        description = {
            "Shows what a failure of stock brokers would cost. Needs no node and no jar.",
            "Reads the settings and offsets of each broker for a minute, as an admin tool does, and changes nothing. Prints one conclusion,"
                    + " the ways in which a failure loses messages with RocketMQ's own remedies, and the messages that each group would"
                    + " get twice. CSV has only the groups."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark scan --namesrv 10.0.0.1:9876")
public final class ScanCommand implements Callable<Integer> {

    private static final int THREADS = 32;
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

    private final Terminal terminal;

    @Option(
            names = {"-n", "--namesrv"},
            paramLabel = "HOST:PORT[;HOST:PORT...]",
            description =
                    "RocketMQ's name servers, separated by ';' or ','. The first that responds is used. Default: NAMESRV_ADDR.")
    private @Nullable String nameServers;

    @Option(
            names = {"-c", "--cluster"},
            paramLabel = "CLUSTER",
            description = "Only the brokers of this RocketMQ cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--duration",
            defaultValue = "1m",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description =
                    "For how long to read (default: ${DEFAULT-VALUE}). A slave may copy its master's offsets only once a minute.")
    private Duration duration = Duration.ZERO;

    @Option(
            names = "--answer-timeout",
            defaultValue = "5",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "Timeout for one response (default: ${DEFAULT-VALUE}).")
    private Duration answerTimeout = Duration.ZERO;

    @Mixin
    private final BrokerAccess access = new BrokerAccess();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final ExplainOption explain = new ExplainOption();

    public ScanCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws CommandFailedException, IOException, InterruptedException {
        BrokerAccess.Opener opener = access.opener(answerTimeout, terminal);
        List<BrokerScan> scans = selected(registrations(opener)).stream()
                .map(broker -> new BrokerScan(broker, opener))
                .toList();
        long startNanos = System.nanoTime();
        sampleAll(scans, startNanos);
        List<String> failures =
                scans.stream().flatMap(scan -> scan.failure().stream()).toList();
        ScanReport report = ScanReport.of(
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                scans.stream().flatMap(scan -> scan.scanned().stream()).toList(),
                failures);
        if (report.brokers().isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.UNAVAILABLE, "no broker could be read. " + failures.get(0) + " " + BrokerAccess.REMEDY);
        }
        new ScanText(terminal, output, report).print(explain.isGiven());
        if (!failures.isEmpty()) {
            terminal.say(BrokerAccess.REMEDY);
        }
        List<String> withPlugin =
                scans.stream().flatMap(scan -> scan.withPlugin().stream()).toList();
        if (!withPlugin.isEmpty()) {
            terminal.say("The figures ignore the plug-in on " + Words.some(withPlugin)
                    + ". For its effect: tidemark brokers report");
        }
        return ExitCode.DONE;
    }

    private List<Registration> registrations(BrokerAccess.Opener opener) throws CommandFailedException {
        String given =
                nameServers != null ? nameServers : terminal.environment().getOrDefault("NAMESRV_ADDR", "");
        List<String> addresses = Stream.of(given.split("[;,]", -1))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
        if (addresses.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "no name server is given. Add --namesrv HOST:PORT, or set NAMESRV_ADDR.");
        }
        List<String> failures = new ArrayList<>();
        for (String address : addresses) {
            try (BrokerQueues connection = opener.open(address)) {
                return new BrokerTables(connection).brokers();
            } catch (IllegalArgumentException e) {
                throw new CommandFailedException(ExitCode.USAGE, "--namesrv: " + e.getMessage(), e);
            } catch (TidemarkException e) {
                failures.add(BrokerAccess.describe(e));
            }
        }
        throw new CommandFailedException(
                ExitCode.UNAVAILABLE,
                "no name server listed its brokers: " + String.join("; ", failures)
                        + ". Check the address; a name server's port is usually 9876. If it closes the connection, it may enforce TLS, and need --broker-tls-ca.");
    }

    private List<Registration> selected(List<Registration> all) throws CommandFailedException {
        List<Registration> selected = all.stream()
                .filter(broker -> cluster == null || cluster.equals(broker.cluster()))
                .toList();
        if (selected.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    all.isEmpty()
                            ? "the name server knows no broker. Check that it is the one in the brokers' namesrvAddr."
                            : "there is no cluster " + cluster + ". The name server knows "
                                    + Words.some(all.stream()
                                            .map(Registration::cluster)
                                            .distinct()
                                            .toList()) + ".");
        }
        return selected;
    }

    /** Pauses for twice as long as a round takes, which bounds the brokers' work. The last round begins at the end of the duration. */
    private void sampleAll(List<BrokerScan> scans, long startNanos) throws InterruptedException {
        long endNanos = startNanos + duration.toNanos();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (Progress progress = new Progress(terminal, "seconds scanned", duration.toSeconds())) {
            long shownSeconds = 0;
            for (boolean isLast = false; !isLast; ) {
                long roundNanos = System.nanoTime();
                isLast = roundNanos - endNanos >= 0;
                sampleOnce(scans, threads);
                isLast |= scans.stream().allMatch(scan -> scan.failure().isPresent());
                long now = System.nanoTime();
                long nextNanos =
                        isLast ? now : Math.min(endNanos, now + Math.max(PAUSE_NANOS_MIN, 2 * (now - roundNanos)));
                for (; nextNanos - now > 0; now = System.nanoTime()) {
                    long seconds = TimeUnit.NANOSECONDS.toSeconds(now - startNanos);
                    progress.advance(seconds - shownSeconds);
                    shownSeconds = seconds;
                    TimeUnit.NANOSECONDS.sleep(Math.min(nextNanos - now, TimeUnit.SECONDS.toNanos(1)));
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void sampleOnce(List<BrokerScan> scans, ExecutorService threads) {
        CompletableFuture.allOf(scans.stream()
                        .map(scan -> CompletableFuture.runAsync(scan::sample, threads))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
