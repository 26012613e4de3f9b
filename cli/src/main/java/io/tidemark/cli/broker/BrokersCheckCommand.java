package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerState;
import io.tidemark.advice.BrokerSummary;
import io.tidemark.advice.spelling.NearestName;
import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.cli.connect.BrokerAccess;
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
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(10);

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
                    "Also accept a broker that observes correctly, and would be protected in full mode, or whose slaves await their master. This gates a first installation."
                            + " While the replicas differ in their plug-in or its mode, it includes the check of --before-restart.")
    private boolean allowObserving;

    @Option(
            names = "--before-restart",
            description =
                    "Check only that the master may be restarted: each slave is protected, or copies its master's offsets within 75 s."
                            + " This gates a back-out. It reads the offsets from the brokers.")
    private boolean beforeRestart;

    @Option(
            names = "--namesrv",
            paramLabel = "HOST:PORT[;HOST:PORT...]",
            description = "The name servers that list the replicas for that check. Default: the broker's namesrvAddr.")
    private @Nullable String nameServers;

    @Mixin
    private final BrokerAccess access = new BrokerAccess();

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
        BrokerAccess.Opener opener = access.opener(BROKER_TIMEOUT, terminal);
        try (TidemarkClient client = servers.client()) {
            return watch.show(terminal, () -> {
                long startNanos = System.nanoTime();
                SiteReading site = wait.isZero() ? SiteReading.read(client, false) : await(client, startNanos);
                List<String> refusals = checkRestarts(client, site, opener, startNanos);
                return () -> print(site, refusals);
            });
        }
    }

    /** Returns why masters must not be restarted, with the remedies. */
    private List<String> checkRestarts(
            TidemarkClient client, SiteReading first, BrokerAccess.Opener opener, long startNanos)
            throws TidemarkException, InterruptedException {
        Map<String, RestartCheck> open = new HashMap<>();
        List<BrokerCheck> brokers = first.checksOf(name);
        if (areAccepted(brokers)) {
            brokers.stream()
                    .filter(this::precedesRestart)
                    .forEach(check -> open.put(check.verdict().broker(), new RestartCheck(opener, nameServers, wait)));
        }
        List<String> refusals = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        while (!open.isEmpty()) {
            long roundNanos = System.nanoTime();
            Map<String, BrokerVerdict> verdicts = new HashMap<>();
            read(client, startNanos)
                    .checks()
                    .forEach(check -> verdicts.put(check.verdict().broker(), check.verdict()));
            for (BrokerCheck known : brokers) {
                String broker = known.verdict().broker();
                RestartCheck check = open.get(broker);
                if (check == null) {
                    continue;
                }
                Optional<RestartCheck.Obstacle> obstacle = check.poll(
                        verdicts.getOrDefault(broker, Verdicts.notCovered(broker, false)),
                        Duration.ofNanos(roundNanos - startNanos));
                if (obstacle.isEmpty() || obstacle.get().isFinal()) {
                    open.remove(broker);
                    obstacle.ifPresent(
                            found -> refusals.add("do not restart the master of " + broker + ". " + found.details()));
                } else if (!obstacle.get().summary().isEmpty()
                        && shown.add(obstacle.get().summary())) {
                    terminal.say("Waiting: " + obstacle.get().summary() + ".");
                }
            }
            if (!open.isEmpty()) {
                // Large tables lengthen the pause, which bounds the brokers' work.
                Thread.sleep(2 * Math.max(POLL_MILLIS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - roundNanos)));
            }
        }
        return refusals;
    }

    /** Outlasts an election of the nodes, within the wait. */
    private SiteReading read(TidemarkClient client, long startNanos) throws TidemarkException, InterruptedException {
        while (true) {
            try {
                return SiteReading.read(client, false);
            } catch (UnavailableException | BusyException e) {
                if (System.nanoTime() - startNanos >= wait.toNanos()) {
                    throw e;
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** In a rollout, replicas differ until the master's restart. */
    private boolean precedesRestart(BrokerCheck check) {
        long variants = check.verdict().members().stream()
                .map(member -> List.of(member.mode(), member.pluginVersion()))
                .distinct()
                .count();
        return beforeRestart
                || (allowObserving && (variants > 1 || check.verdict().kind().equals(BrokerCheck.AWAITING_MASTER)));
    }

    private int print(SiteReading site, List<String> refusals) throws IOException, CommandFailedException {
        List<BrokerCheck> brokers = site.checksOf(name);
        if (!output.forPeople()) {
            VerdictRows.print(terminal, output, brokers);
        } else if (!beforeRestart) {
            new CheckText(terminal, output, site, explain.isGiven()).print(name);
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
        refusals.forEach(terminal::say);
        if (!areAccepted(brokers) || !refusals.isEmpty()) {
            return ExitCode.FAILED;
        }
        if (beforeRestart && output.forPeople()) {
            terminal.say("The check has passed. No slave lacks its master's offsets, so you can restart the master.");
        } else if (allowObserving && output.forPeople()) {
            terminal.say(
                    brokers.stream()
                                    .allMatch(check -> precedesRestart(check)
                                            || check.verdict().verdict() == Verdict.PROTECTED)
                            ? "The check has passed. If the replica that you restarted is listed, continue."
                            : "The check has passed. Before a master's next restart, run it with --before-restart.");
        }
        return ExitCode.DONE;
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
    private SiteReading await(TidemarkClient client, long startNanos) throws TidemarkException, InterruptedException {
        Set<String> shown = new HashSet<>();
        while (true) {
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            boolean isOver = elapsedMillis >= wait.toMillis();
            List<String> obstacles;
            try {
                SiteReading site = SiteReading.read(client, false);
                List<BrokerCheck> brokers = site.checksOf(name);
                if (areAccepted(brokers) ? beforeRestart || areNewerThan(brokers, elapsedMillis) : isOver) {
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

    private boolean areAccepted(List<BrokerCheck> brokers) {
        return !brokers.isEmpty() && brokers.stream().allMatch(this::passes);
    }

    private boolean passes(BrokerCheck check) {
        return beforeRestart
                || check.verdict().verdict() == Verdict.PROTECTED
                || (allowObserving
                        && (check.wouldBeProtected() || check.verdict().kind().equals(BrokerCheck.AWAITING_MASTER)));
    }

    private static boolean areNewerThan(List<BrokerCheck> brokers, long ageMillis) {
        return brokers.stream()
                .flatMap(check -> check.verdict().members().stream())
                .allMatch(member -> member.reportAgeMillis() < ageMillis);
    }
}
