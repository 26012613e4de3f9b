package io.tidemark.cli.cluster;

import io.tidemark.cli.connect.EnvironmentDefaults;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.NodeReport;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark cluster status}: shows every node that can be discovered, not only those in {@code --server}. */
@Command(
        name = "status",
        description = {
            "Shows the nodes, the leader and active warnings (column TROUBLE).",
            "Lists the nodes in --server, the leader that they report, and any other members (role "
                    + "UNHEARD). Nodes with the same table hash at the same applied index hold the same offsets. "
                    + "Exits with code 3 if there is no leader."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark cluster status --server 10.0.0.1:10911")
final class ClusterStatusCommand implements Callable<Integer> {

    private static final List<String> COLUMNS =
            List.of("name", "role", "client", "term", "applied", "positions", "tableHash", "trouble");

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
        ClusterStatus cluster = servers.clusterStatus();
        try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
            Set<String> shown = new HashSet<>();
            for (NodeReport node : cluster.nodes()) {
                shown.add(print(rows, node, cluster));
            }
            for (Member member : cluster.unheard()) {
                if (!shown.contains(member.name())) {
                    List<String> trouble =
                            List.of("no response from this member (it may be a node listed as DOWN); Raft address "
                                    + member.raft());
                    String client = member.client().isEmpty() ? null : member.client();
                    rows.row(member.name(), "UNHEARD", client, null, null, null, null, trouble);
                }
            }
        }
        Optional<NodeStatusBody> leader = cluster.leader();
        if (output.forPeople()) {
            terminal.say(leader.map(found -> found.name() + " leads cluster " + found.clusterId() + ".")
                    .orElse(
                            cluster.nodes().stream()
                                            .anyMatch(node -> node.status().isPresent())
                                    ? "there is no leader: nothing can be committed until a majority of "
                                            + "the voters is running."
                                    : "no node reported its status, for the reasons above. Specify the "
                                            + "cluster with --server, or with "
                                            + EnvironmentDefaults.SERVERS_VARIABLE + " in the environment."));
        }
        return leader.isPresent() ? ExitCode.DONE : ExitCode.UNAVAILABLE;
    }

    /** Prints the row of a queried node and returns the name shown for it. */
    private String print(RowPrinter rows, NodeReport node, ClusterStatus cluster) throws IOException {
        if (node.status().isEmpty()) {
            String address = node.address().toString();
            String name = cluster.unheard().stream()
                    .filter(member -> member.client().equals(address))
                    .map(Member::name)
                    .findFirst()
                    .orElseGet(() -> servers.nameOf(node));
            rows.row(name, "DOWN", address, null, null, null, null, List.of(node.failure()));
            return name;
        }
        NodeStatusBody status = node.status().get();
        rows.row(
                status.name(),
                status.role(),
                status.client(),
                status.term(),
                status.applied(),
                status.positions(),
                status.tableHash(),
                troubles(status, cluster));
        return status.name();
    }

    /** Returns the node's own warnings, plus those found by comparing it with the leader. */
    private static List<String> troubles(NodeStatusBody status, ClusterStatus cluster) {
        List<String> troubles = new ArrayList<>(status.trouble());
        cluster.leader()
                .filter(leader -> !leader.brokerName().equals(status.brokerName()))
                .ifPresent(
                        leader -> troubles.add("brokerName=" + status.brokerName() + " here, but " + leader.brokerName()
                                + " on the leader: consumers that query this node may not find their "
                                + "offsets. Set the same value on all nodes"));
        return troubles;
    }
}
