package io.tidemark.cli.cluster;

import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.BusyException;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.NodeReport;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.WarningCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark cluster form}. Repeats its request, because a node forgets one that is not repeated. */
@Command(
        name = "form",
        description = {
            "Bootstraps a new, empty cluster.",
            "Every member must run with waitWhenEmpty=true and an empty data directory. The command waits for nodes that "
                    + "are not up yet, and changes nothing if the cluster exists. If a cluster has lost all its data, "
                    + "use 'tidemark restore' instead."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark cluster form --execute --server 10.0.0.1:7911")
final class ClusterFormCommand implements Callable<Integer> {

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final List<String> COLUMNS = List.of("name", "client", "clusterId", "trouble");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Option(
            names = "--timeout",
            defaultValue = "120",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "How long to wait for the nodes and their first leader (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    /** The last line printed, so that a slow step is reported only once. */
    private String progress = "";

    /** Whether a node may have accepted a request. */
    private boolean requested;

    ClusterFormCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        long start = System.nanoTime();
        ClusterStatus cluster = servers.clusterStatus();
        print(cluster);
        Optional<String> existing = cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatusBody::clusterId)
                .filter(id -> !id.isEmpty())
                .findFirst();
        if (existing.isPresent()) {
            terminal.say("cluster " + existing.get() + " exists. Nothing was changed.");
            return ExitCode.DONE;
        }
        terminal.say("A new cluster starts without offsets. To bring back a lost one, use 'tidemark restore' instead.");
        if (!plans.approves(terminal)) {
            return ExitCode.DONE;
        }
        while (!request()) {
            pause(start, "no cluster was bootstrapped");
        }
        if (!requested) {
            terminal.say("The cluster exists. Nothing was changed.");
            return ExitCode.DONE;
        }
        plans.result().applied();
        Optional<NodeStatusBody> leader = servers.clusterStatus().leader();
        while (leader.isEmpty()) {
            pause(start, "the cluster exists, but has elected no leader");
            leader = servers.clusterStatus().leader();
        }
        terminal.say("Bootstrapped the new cluster " + leader.get().clusterId() + ". "
                + leader.get().name() + " is the leader.");
        return ExitCode.DONE;
    }

    private void print(ClusterStatus cluster) throws IOException {
        try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
            for (NodeReport node : cluster.nodes()) {
                rows.row(
                        servers.nameOf(node),
                        node.address().toString(),
                        node.status()
                                .map(NodeStatusBody::clusterId)
                                .filter(id -> !id.isEmpty())
                                .orElse(null),
                        node.status().map(this::warnings).orElseGet(() -> List.of(node.failure())));
            }
        }
    }

    /** A table leaves out a node's advice to run this very command. */
    private List<String> warnings(NodeStatusBody node) {
        return node.trouble().stream()
                .filter(warning -> !(plans.output().forPeople() && WarningCode.NO_CLUSTER.isIn(warning)))
                .toList();
    }

    /** Requests the bootstrap once, and returns whether a cluster exists. */
    private boolean request() throws TidemarkException {
        try {
            StepAnswer response = servers.askAny(
                    connection -> connection.withReason(reason.text()).formCluster());
            if (!response.done()) {
                report(response.remark());
                requested = true;
            }
            return response.done();
        } catch (OutcomeUnknownException e) {
            report(Objects.toString(e.getMessage()));
            requested = true;
            return false;
        } catch (BusyException | CommandFailedException e) {
            report(Objects.toString(e.getMessage()));
            return false;
        }
    }

    private void pause(long start, String failure) throws CommandFailedException, InterruptedException {
        if (System.nanoTime() - start > timeout.toNanos()) {
            throw new CommandFailedException(
                    ExitCode.UNAVAILABLE,
                    failure + " within " + timeout.toSeconds()
                            + " s. See 'tidemark cluster status', then run the same command again.");
        }
        Thread.sleep(PAUSE.toMillis());
    }

    private void report(String line) {
        if (!line.equals(progress)) {
            progress = line;
            terminal.say(line);
        }
    }
}
