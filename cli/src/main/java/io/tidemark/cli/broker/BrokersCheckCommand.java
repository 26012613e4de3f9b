package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerState;
import io.tidemark.advice.BrokerSummary;
import io.tidemark.advice.spelling.NearestName;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.connect.WatchOption;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.ExplainOption;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.BusyException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark brokers check}. */
@Command(
        name = "check",
        description = {
            "Shows whether each broker's next failover is protected.",
            "The state is PROTECTED, OBSERVING, NOT COVERED (no plug-in), UNKNOWN or UNPROTECTED. The things to fix follow it, worst first."
                    + " The exit code is 0 if all brokers are protected, 5 if there is no such broker, and otherwise 1."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers check broker-a --wait 2m")
final class BrokersCheckCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 500;

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The broker's name. Default: all brokers.")
    private @Nullable String name;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description =
                    "Wait up to this long for PROTECTED, such as 90s. Only reports that arrive after the command has started count.")
    private Duration wait = Duration.ZERO;

    @Option(
            names = "--allow-observing",
            description =
                    "Also accept a broker that observes correctly, and would be protected in full mode, or whose slaves await their master. This gates a first installation.")
    private boolean allowObserving;

    @Mixin
    private final WatchOption watch = new WatchOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final ExplainOption explain = new ExplainOption();

    BrokersCheckCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        try (TidemarkClient client = servers.client()) {
            return watch.show(terminal, () -> {
                SiteReading site = wait.isZero() ? SiteReading.read(client, false) : await(client);
                return () -> print(site);
            });
        }
    }

    private int print(SiteReading site) throws IOException, CommandFailedException {
        List<BrokerCheck> brokers = site.checksOf(name);
        if (output.forPeople()) {
            new CheckText(terminal, output, site, explain.isGiven()).print(name);
        } else {
            VerdictRows.print(terminal, output, brokers);
        }
        if (brokers.isEmpty()) {
            throw name == null
                    ? new CommandFailedException(
                            ExitCode.NOT_FOUND,
                            site.rejections().stream()
                                    .findFirst()
                                    .map(first -> "no broker has reached Tidemark. " + explain(first))
                                    .orElse(site.report().conclusion()))
                    : notFound(name, site);
        }
        if (allowObserving && areProtected(brokers) && output.forPeople()) {
            terminal.say("The check has passed. If the replica that you restarted is listed, continue.");
        }
        return areProtected(brokers) ? ExitCode.DONE : ExitCode.FAILED;
    }

    static CommandFailedException notFound(String name, SiteReading site) {
        String hint = site.rejections().stream()
                .filter(rejection -> rejection.broker().equals(name))
                .findFirst()
                .map(BrokersCheckCommand::explain)
                .or(() -> NearestName.likely(
                                name,
                                site.report().brokers().stream()
                                        .map(BrokerSummary::broker)
                                        .toList())
                        .map(meant -> "Did you mean " + meant + "?"))
                .orElse("'tidemark brokers check' shows the brokers. A broker appears after its restart.");
        return new CommandFailedException(ExitCode.NOT_FOUND, "there is no broker " + name + ". " + hint);
    }

    private static String explain(RejectedClient rejection) {
        return rejection.cause() + " They are for " + rejection.broker() + ". " + rejection.remedy();
    }

    /**
     * Polls until every member has confirmed its protection, because the last report of a process that was just killed
     * still looks healthy. Only that confirmation can exceed the wait, and at most until the report expires.
     */
    private SiteReading await(TidemarkClient client) throws TidemarkException, InterruptedException {
        long startNanos = System.nanoTime();
        Set<String> shown = new HashSet<>();
        while (true) {
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            boolean isOver = elapsedMillis >= wait.toMillis();
            List<String> obstacles;
            try {
                SiteReading site = SiteReading.read(client, false);
                List<BrokerCheck> brokers = site.checksOf(name);
                if (areProtected(brokers) ? areNewerThan(brokers, elapsedMillis) : isOver) {
                    return site;
                }
                obstacles = brokers.stream()
                        .filter(check -> !passes(check))
                        .map(check -> check.verdict().broker() + " is "
                                + BrokerState.of(check).word() + " ("
                                + check.verdict().kind() + ")")
                        .toList();
            } catch (UnavailableException | BusyException e) {
                if (System.nanoTime() - startNanos >= wait.toNanos()) {
                    throw e;
                }
                obstacles = List.of("Tidemark is unavailable");
            }
            for (String obstacle : obstacles) {
                if (shown.add(obstacle)) {
                    terminal.say("Waiting: " + new FreeText(obstacle) + ".");
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean areProtected(List<BrokerCheck> brokers) {
        return !brokers.isEmpty() && brokers.stream().allMatch(this::passes);
    }

    private boolean passes(BrokerCheck check) {
        return check.verdict().verdict() == Verdict.PROTECTED
                || (allowObserving
                        && (check.wouldBeProtected() || check.verdict().kind().equals(BrokerCheck.AWAITING_MASTER)));
    }

    private static boolean areNewerThan(List<BrokerCheck> brokers, long ageMillis) {
        return brokers.stream()
                .flatMap(check -> check.verdict().members().stream())
                .allMatch(member -> member.reportAgeMillis() < ageMillis);
    }
}
