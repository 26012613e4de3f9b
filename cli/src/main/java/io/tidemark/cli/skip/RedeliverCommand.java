package io.tidemark.cli.skip;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.tidemark.advice.SiteReport;
import io.tidemark.advice.Skip;
import io.tidemark.advice.SkipNote;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerRetries;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark redeliver}. */
@Command(
        name = "redeliver",
        description = {
            "Delivers the messages that groups have skipped, without a reset.",
            "Sends the skipped messages in 'brokers report' to each group's retry topic, also during a pilot. The history records what was"
                    + " sent, so a second run sends nothing twice. For a group that cannot use its retry topic, it offers one reset"
                    + " instead, and --execute exits with 1."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark redeliver --group billing --execute",
            "  tidemark redeliver --dismiss --reason 'test traffic' --execute"
        })
public final class RedeliverCommand implements Callable<Integer> {

    private static final List<String> COLUMNS =
            List.of("broker", "topic", "group", "queueId", "from", "to", "messages");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Only this group's messages.")
    private @Nullable String group;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Only this topic's messages.")
    private @Nullable String topic;

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description = "Only this broker's messages.")
    private @Nullable String broker;

    @Option(names = "--dismiss", description = "End the findings without delivering their messages. Needs --reason.")
    private boolean dismisses;

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final BrokerAccess access = new BrokerAccess();

    public RedeliverCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        if (dismisses && reason.text().isBlank()) {
            throw new CommandFailedException(ExitCode.USAGE, "--dismiss needs --reason, which the history keeps.");
        }
        try (TidemarkClient client = servers.client()) {
            SiteReport report = readReport(client);
            List<Skip> open = report.skips().stream()
                    .filter(skip -> skip.state() == Skip.State.OPEN)
                    .toList();
            List<Skip> skips = open.stream().filter(this::isChosen).toList();
            if (skips.isEmpty()) {
                requireKnownNames(client, report);
                if (!plans.output().forPeople()) {
                    plans.output().rows(terminal, COLUMNS).close();
                }
                terminal.say("No skipped message waits for its delivery"
                        + (open.isEmpty() ? "." : " there. For the others: " + servers.command("redeliver")));
                return ExitCode.DONE;
            }
            Operation operation = client.operation(reason.text());
            return dismisses
                    ? dismiss(skips, operation)
                    : deliver(skips, new DeliveryTurn(client, operation, Instant.ofEpochMilli(report.timeMillis())));
        }
    }

    private static SiteReport readReport(TidemarkClient client) throws TidemarkException, CommandFailedException {
        SiteReport report = SiteReading.read(client, true).report();
        if (report.failovers().leftOut()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "the skipped messages are unknown. " + report.failovers().note());
        } else if (report.skips().stream().anyMatch(skip -> skip.cause().isEmpty())) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "a node of 0.8.0 cannot record a delivery. Upgrade the nodes first. Nothing was sent.");
        }
        return report;
    }

    private boolean isChosen(Skip skip) {
        return matches(group, skip.group()) && matches(topic, skip.topic()) && matches(broker, skip.broker());
    }

    /** A mistyped name must not look like an all-clear. A broadcasting group has skips, but no offsets. */
    private void requireKnownNames(TidemarkClient client, SiteReport report)
            throws TidemarkException, CommandFailedException {
        if (report.brokers().stream().noneMatch(known -> matches(broker, known.broker())) && broker != null) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "there is no broker " + new FreeText(broker) + ". 'tidemark brokers list' lists the brokers.");
        }
        String name = group;
        if (name != null
                && report.skips().stream().noneMatch(skip -> skip.group().equals(name))
                && !GroupSuggestion.groups(client).contains(name)) {
            GroupSuggestion.offer(client, terminal, name, Optional.empty());
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "there is no group " + new FreeText(name) + ". 'tidemark groups list' lists the groups.");
        }
    }

    private static boolean matches(@Nullable String wanted, String name) {
        return wanted == null || wanted.equals(name);
    }

    private int dismiss(List<Skip> skips, Operation operation) throws IOException, TidemarkException {
        try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
            for (Skip skip : skips) {
                if (skip.ranges().isEmpty()) {
                    rows.row(skip.broker(), null, null, null, null, null, skip.messages());
                }
                for (Skip.Range range : skip.ranges()) {
                    print(rows, skip, range, range.to() - range.from() + 1);
                }
            }
        }
        terminal.say("This dismisses "
                + Words.count(skips.stream().mapToLong(Skip::messages).sum(), "message")
                + ", which then stay undelivered.");
        if (!plans.approves(terminal)) {
            return ExitCode.DONE;
        }
        String kind = SkipNote.Kind.DISMISSED.token();
        long revision = 0;
        for (Skip skip : skips) {
            if (skip.ranges().isEmpty()) {
                revision = operation.note(skip.broker(), kind, "dismissed (unlisted=" + skip.messages() + ")");
            }
            for (Skip.Range range : skip.ranges()) {
                revision = operation.note(
                        skip.broker(), kind, SkipNote.text("dismissed", skip.group(), skip.topic(), range));
            }
        }
        plans.result().applied(revision);
        terminal.say("Dismissed at revision " + revision + ".");
        return ExitCode.DONE;
    }

    private int deliver(List<Skip> skips, DeliveryTurn turn)
            throws TidemarkException, CommandFailedException, IOException {
        TidemarkClient client = turn.client();
        try (Masters masters = new Masters(client, access.opener(servers.answerTimeout(), terminal))) {
            List<Delivery> deliveries = new ArrayList<>();
            List<String> others = new ArrayList<>();
            for (Skip skip : skips) {
                try {
                    plan(skip, masters, new ResetOffer(client, masters, servers), deliveries, others);
                } catch (TidemarkException e) {
                    others.add(skip.headline() + " Their delivery cannot be planned: " + BrokerAccess.describe(e) + ". "
                            + BrokerAccess.REMEDY);
                }
            }
            show(deliveries);
            others.forEach(terminal::say);
            if (!deliveries.isEmpty() && plans.approves(terminal)) {
                carryOut(deliveries, turn);
            }
            return plans.execute() && !others.isEmpty() ? ExitCode.FAILED : ExitCode.DONE;
        }
    }

    private static void plan(
            Skip skip, Masters masters, ResetOffer offer, List<Delivery> deliveries, List<String> others)
            throws TidemarkException, CommandFailedException {
        if (skip.ranges().isEmpty()) {
            others.add(skip.headline() + " " + String.join(" ", skip.advice()));
            return;
        }
        BrokerQueues master = masters.of(skip.broker());
        BrokerRetries.Subscription subscription = new BrokerRetries(master).subscription(skip.group(), skip.topic());
        if (subscription.obstacle().isPresent()) {
            others.add(offer.of(skip, subscription.obstacle().get()));
            return;
        }
        for (Skip.Range range : skip.ranges()) {
            Delivery delivery = Delivery.plan(skip, range, master, subscription.tags());
            // A failover and different filters can both have an offset in their findings.
            deliveries.stream()
                    .filter(other -> other.skip().broker().equals(skip.broker())
                            && other.skip().group().equals(skip.group()))
                    .forEach(other -> delivery.logPositions()
                            .values()
                            .removeAll(Set.copyOf(other.logPositions().values())));
            deliveries.add(delivery);
        }
    }

    private void show(List<Delivery> deliveries) throws IOException {
        if (deliveries.isEmpty() && plans.output().forPeople()) {
            return;
        }
        try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
            for (Delivery delivery : deliveries) {
                print(
                        rows,
                        delivery.skip(),
                        delivery.range(),
                        delivery.logPositions().size());
            }
        }
        terminal.say("This sends " + Words.count(messages(deliveries), "message") + " to the retry topics.");
        long filtered = deliveries.stream().mapToLong(Delivery::filtered).sum();
        if (filtered > 0) {
            terminal.say("Warning: this leaves out " + Words.count(filtered, "message")
                    + " outside the groups' present filters, and no later"
                    + " run sends those. If a group needs them, first correct its subscription.");
        }
        long deleted = deliveries.stream().mapToLong(Delivery::deleted).sum();
        if (deleted > 0) {
            terminal.say("The brokers no longer have " + Words.count(deleted, "skipped message") + ".");
        }
        if (deliveries.stream().anyMatch(delivery -> delivery.skip().cause().equals(Skip.FILTERS))) {
            terminal.say(
                    "Nobody can tell which messages the different filters dropped, so the group gets the others of that time twice.");
        }
    }

    private static void print(RowPrinter rows, Skip skip, Skip.Range range, long messages) throws IOException {
        rows.row(skip.broker(), skip.topic(), skip.group(), range.queueId(), range.from(), range.to(), messages);
    }

    private static long messages(List<Delivery> deliveries) {
        return deliveries.stream()
                .mapToLong(delivery -> delivery.logPositions().size())
                .sum();
    }

    private void carryOut(List<Delivery> deliveries, DeliveryTurn turn)
            throws TidemarkException, CommandFailedException {
        long revision = 0;
        Collection<List<Delivery>> byTopic = deliveries.stream()
                .collect(groupingBy(
                        each -> List.of(
                                each.skip().broker(),
                                each.skip().group(),
                                each.skip().topic()),
                        LinkedHashMap::new,
                        toList()))
                .values();
        try (Progress progress = new Progress(terminal, "sending", messages(deliveries));
                Interruption interruption = new Interruption()) {
            for (List<Delivery> ofTopic : byTopic) {
                if (!interruption.isRequested()) {
                    turn.take(ofTopic.get(0).skip(), messages(ofTopic));
                }
                for (Delivery delivery : ofTopic) {
                    revision = Math.max(
                            revision, delivery.carryOut(turn.operation(), progress, interruption::isRequested));
                }
            }
            if (interruption.isRequested()) {
                throw new CommandFailedException(
                        ExitCode.FAILED, "the delivery was interrupted. Run the command again to send the rest.");
            }
        } catch (TidemarkException e) {
            throw new CommandFailedException(
                    FailureReport.exitCode(e),
                    "the delivery stopped: " + BrokerAccess.describe(e) + ". Run the command again to send the rest.",
                    e);
        }
        plans.result().applied(revision);
        terminal.say("Sent " + Words.count(messages(deliveries), "message") + ", and recorded that at revision "
                + revision + ". The consumers get them after the broker's shortest delay.");
    }
}
