package io.tidemark.cli.broker;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerList;
import io.tidemark.client.BrokerNotice;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark brokers list}. */
@Command(
        name = "list",
        description = {
            "Shows the brokers that store their offsets here through the broker plug-in.",
            "A broker is attached if it has written in the last 10 s, and detached otherwise."
                    + " An observing broker runs with tidemarkMode=observe, and takes no changes from Tidemark."
                    + " Notices of the last 24 hours follow the table."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers list --output json")
final class BrokersListCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    BrokersListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, IOException {
        BrokerList list;
        Set<String> observing;
        List<BrokerNotice> notices;
        List<BrokerVerdict> verdicts;
        try (TidemarkClient client = servers.client()) {
            list = client.listBrokers();
            observing = client.listObservingBrokers().stream()
                    .map(BrokerStatus::name)
                    .collect(Collectors.toSet());
            notices = client.listBrokerNotices();
            verdicts = verdicts(client);
        }
        BrokerRows.print(terminal, output, list.brokers(), observing, notices);
        if (!list.supported()) {
            terminal.say("Brokers cannot attach, because the cluster is below format level 3. Upgrade every node,"
                    + " then run 'tidemark cluster upgrade'.");
        } else if (list.brokers().isEmpty() && verdicts.isEmpty()) {
            terminal.say("No broker has attached. Copy the tidemark-broker jar into a broker's lib/ directory, add"
                    + " tidemarkServers=HOST:PORT,... to its broker.conf, and restart the broker.");
        }
        for (BrokerVerdict broker : verdicts) {
            if (list.brokers().stream().noneMatch(listed -> listed.name().equals(broker.broker()))) {
                terminal.say(broker.broker() + ": " + new FreeText(broker.cause() + " " + broker.remedy()));
            } else if (output.forPeople() && broker.verdict() != Verdict.PROTECTED && !broker.observing()) {
                terminal.say("The verdict of " + broker.broker() + " is " + broker.verdict()
                        + "; 'tidemark brokers check' says why.");
            }
        }
        return ExitCode.DONE;
    }

    /** Returns no verdicts if the node is too old to have any. */
    private static List<BrokerVerdict> verdicts(TidemarkClient client) throws TidemarkException {
        try {
            return client.checkBrokers();
        } catch (RefusedException olderNode) {
            return List.of();
        }
    }
}
