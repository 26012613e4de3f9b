package io.tidemark.cli.cluster;

import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.ClusterSurvey;
import io.tidemark.client.NodeReport;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark snapshot}. Snapshots one node at a time, so that the others keep serving at full speed. */
@Command(
        name = "snapshot",
        description = {
            "Makes a node write its snapshot (consumerOffset.json) now.",
            "Nodes also write snapshots periodically. Without NODE, the nodes in --server and the "
                    + "leader that they report write one in turn."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark snapshot n2 --server 10.0.0.1:7911,10.0.0.2:7911")
public final class SnapshotCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("name", "client", "revision", "problem");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "The node's name.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--timeout",
            defaultValue = "60",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "How long to wait for a node to write its snapshot (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    public SnapshotCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        int exitCode = ExitCode.DONE;
        try (TidemarkClient client = servers.client()) {
            ClusterSurvey survey = client.clusterSurvey(name.isPresent());
            List<NodeReport> nodes = chosen(survey.report().status());
            try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
                for (NodeReport node : nodes) {
                    exitCode = Math.max(exitCode, write(client, survey, node, rows));
                }
            }
        }
        return exitCode;
    }

    private List<NodeReport> chosen(ClusterStatus cluster) throws CommandFailedException {
        if (name.isEmpty()) {
            return cluster.nodes();
        }
        List<NodeReport> named = cluster.nodes().stream()
                .filter(node -> servers.nameOf(node).equals(name.get()))
                .toList();
        if (named.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "there is no node " + name.get()
                            + " among the queried nodes. Pass its address with --server; 'tidemark cluster "
                            + "status' shows the nodes.");
        }
        return named;
    }

    private int write(TidemarkClient client, ClusterSurvey survey, NodeReport node, RowPrinter rows)
            throws IOException {
        ServerAddress address = node.address();
        if (survey.isUnreachable(node)) {
            // A second attempt would make the other nodes wait.
            rows.row(servers.nameOf(node), address.toString(), null, node.failure());
            return ExitCode.UNAVAILABLE;
        }
        try {
            rows.row(servers.nameOf(node), address.toString(), client.writeSnapshot(address, timeout), null);
            return ExitCode.DONE;
        } catch (TidemarkException e) {
            rows.row(servers.nameOf(node), address.toString(), null, e.getMessage());
            return FailureReport.exitCode(e);
        }
    }
}
