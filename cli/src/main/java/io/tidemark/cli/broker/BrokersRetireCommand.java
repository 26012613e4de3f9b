package io.tidemark.cli.broker;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark brokers retire}. */
@Command(
        name = "retire",
        description = {
            "Removes a broker's stopped and vanished replicas from its verdict, or a broker without the plug-in from the list.",
            "Use it after you have removed a slave for good. It changes no offset, and a replica that returns counts again."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers retire broker-a --execute")
final class BrokersRetireCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", description = "The broker's name, as 'brokers check' shows it.")
    private String name = "";

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    BrokersRetireCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        try (TidemarkClient client = servers.client()) {
            SiteReading site = SiteReading.read(client, false);
            BrokerVerdict broker = site.checksOf(name).stream()
                    .findFirst()
                    .orElseThrow(() -> BrokersCheckCommand.notFound(name, site))
                    .verdict();
            if (broker.kind().equals(BrokerCheck.NOT_COVERED)) {
                terminal.say(name + " has no plug-in. Once retired, it is listed again only if it gets one.");
                if (plans.approves(terminal)) {
                    client.operation(reason.text()).retireBrokerMembers(name);
                    plans.result().applied();
                    terminal.say("Retired " + name + ".");
                }
                return ExitCode.DONE;
            }
            List<BrokerVerdict.Member> left = broker.members().stream()
                    .filter(BrokerVerdict.Member::hasLeft)
                    .toList();
            VerdictRows.printMembers(terminal, plans.output(), left);
            if (left.isEmpty()) {
                terminal.say(name
                        + " has no stopped or vanished replica. A replica vanishes up to 30 s after it has failed.");
            }
            // Also sent for an empty plan, because another node may have missed an earlier request.
            if (plans.approves(terminal)) {
                client.operation(reason.text()).retireBrokerMembers(name);
                plans.result().applied();
                terminal.say("Retired " + ChangePlan.count(left.size(), "replica") + " of " + name + ".");
            }
        }
        return ExitCode.DONE;
    }
}
