package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerState;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.Deletion;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark brokers forget}. */
@Command(
        name = "forget",
        description = {
            "Removes a broker's claim, and with --delete-positions also its positions.",
            "Use it after you retire or rename a broker or remove its plug-in. "
                    + "A running master claims the broker again."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers forget broker-c --delete-positions --execute")
final class BrokersForgetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", description = "The broker's name, as 'brokers list' shows it.")
    private String name = "";

    @Option(
            names = "--delete-positions",
            description = "Also delete the broker's positions in all groups. 'tidemark undo' restores them.")
    private boolean deletePositions;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    BrokersForgetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        try (TidemarkClient client = servers.client()) {
            Optional<BrokerStatus> claimed = client.listBrokers().brokers().stream()
                    .filter(listed -> listed.name().equals(name))
                    .findFirst();
            if (deletePositions) {
                forgetWithPositions(client, claimed);
                return ExitCode.DONE;
            }
            showPlan(claimed.orElseThrow(
                    () -> notFound(" --delete-positions removes the positions of a broker without a claim.")));
            if (plans.approves(terminal)) {
                plans.result().applied(forget(client));
            }
        }
        return ExitCode.DONE;
    }

    private CommandFailedException notFound(String advice) {
        return new CommandFailedException(
                ExitCode.NOT_FOUND,
                "there is no broker " + name + ". 'tidemark brokers list' shows the brokers." + advice);
    }

    private void forgetWithPositions(TidemarkClient client, Optional<BrokerStatus> claimed)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        Optional<String> broker = servers.brokerInPositions(Optional.of(name));
        Deletion deletion = new Deletion(client, terminal, servers, plans);
        ChangePlan plan = deletion.plan(new PositionChoice(Optional.empty(), Optional.empty(), broker, Set.of()));
        if (plan.isEmpty() && claimed.isEmpty()) {
            throw notFound("");
        }
        UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
        if (!plan.isEmpty() || !plans.output().forPeople()) {
            plans.show(terminal, plan, plan.moves());
        }
        terminal.say(
                claimed.isPresent()
                        ? "This removes the claim of " + name + " and deletes its positions."
                        : name
                                + " has no claim, so Tidemark cannot tell whether it still runs. This deletes its positions.");
        String objection = claimed.filter(BrokerStatus::attached).isPresent()
                ? name + " is attached, so its positions are in use. Stop it first, and wait 10 s."
                : "";
        PlanOptions.requireNo(objection, "Nothing");
        if (plans.approves(terminal)) {
            // The claim goes first: it would pass the deletions on to a returning master, or reject them if it
            // observes.
            if (claimed.isPresent()) {
                long revision = forget(client);
                if (plan.isEmpty()) {
                    plans.result().applied(revision);
                }
            }
            deletion.deleteGroups(plan, broker.orElseThrow(), reason, undo);

            // Drops the positions' lineage too, so that the broker keeps its own offsets if it ever returns.
            ChangeAnswer unused = client.operation(reason.text()).forgetBroker(name);
        }
    }

    /** Returns the revision. */
    private long forget(TidemarkClient client) throws TidemarkException {
        ChangeAnswer response = client.operation(reason.text()).forgetBroker(name);
        terminal.say(
                response.changed() == 0
                        ? name + " was already forgotten."
                        : "Forgot " + name + " at revision " + response.revision() + ".");
        retireIfGone(client);
        return response.revision();
    }

    /** Otherwise the other brokers would report this one as not covered, which raises an alert. */
    private void retireIfGone(TidemarkClient client) throws TidemarkException {
        if (SiteReading.read(client, false).report().brokers().stream()
                .anyMatch(broker -> broker.broker().equals(name) && broker.state() == BrokerState.NOT_COVERED)) {
            client.operation(reason.text()).retireBrokerMembers(name);
        }
    }

    private void showPlan(BrokerStatus broker) throws IOException {
        if (plans.output().format() != OutputFormat.table) {
            BrokerListing.print(terminal, plans.output(), List.of(broker));
        }
        terminal.say("This forgets " + name + ", whose last master was " + new FreeText(broker.owner())
                + ", and keeps its positions. If the broker was retired or renamed, add --delete-positions.");
        terminal.say(
                broker.attached()
                        ? name + " is attached, so its master will claim it again at once. To retire the broker,"
                                + " first stop it or remove its plug-in."
                        : "If a master of " + name + " runs with the plug-in, it will claim the broker again.");
        if (broker.unseenChanges() > 0) {
            terminal.say("The broker has not confirmed " + ChangePlan.count(broker.unseenChanges(), "change")
                    + " made in Tidemark, such as a reset or delete. It may never apply an unconfirmed change.");
        }
    }
}
