package io.tidemark.cli.cluster;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark cluster status}: shows every node that can be discovered, not only those in {@code --server}. */
@Command(
        name = "status",
        description = {
            "Shows the nodes, the leader and active warnings (column TROUBLE).",
            "Queries the nodes in --server and all members that they report. A member whose client address is "
                    + "unknown has the role UNHEARD. "
                    + "Nodes with the same table hash at the same applied index hold the same offsets. "
                    + "Exits with code 3 if there is no leader or no write can succeed, and 1 if the nodes form several clusters."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark cluster status --server 10.0.0.1:7911")
final class ClusterStatusCommand implements Callable<Integer> {

    private static final List<String> COLUMNS =
            List.of("name", "role", "client", "term", "applied", "positions", "tableHash", "trouble", "version");

    /** A table ends with the long warnings. In JSON and CSV, new columns come last, so that the others keep their places. */
    private static final List<String> TABLE_COLUMNS =
            List.of("name", "role", "client", "term", "applied", "positions", "tableHash", "version", "trouble");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    ClusterStatusCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, IOException {
        ClusterView cluster = ClusterView.read(servers, terminal);
        List<String> columns = output.forPeople() ? TABLE_COLUMNS : COLUMNS;
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (ClusterView.Node node : cluster.nodes(output.forPeople())) {
                List<@Nullable Object> cells = new ArrayList<>(Arrays.<@Nullable Object>asList(
                        node.name(),
                        node.role(),
                        node.client(),
                        node.term(),
                        node.applied(),
                        node.positions(),
                        node.tableHash(),
                        node.trouble()));
                cells.add(columns.indexOf("version"), node.version());
                rows.row(cells.toArray());
            }
        }
        if (output.forPeople() || cluster.fault().isPresent()) {
            terminal.say(cluster.summary());
        }
        return cluster.exitCode();
    }
}
