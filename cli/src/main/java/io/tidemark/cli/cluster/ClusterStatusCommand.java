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

/** {@code tidemark cluster status}: all nodes that can be found, not those alone that were named. */
@Command(
        name = "status",
        description = {
            "Shows the nodes, who leads, and what troubles them.",
            "These are the nodes that --server names, the leader that they name, and the members of which "
                    + "nothing was heard. Equal table hashes at an equal applied index: the nodes hold the same offsets. "
                    + "Ends with 3 when there is no leader."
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
                    List<String> trouble = List.of(
                            "nothing was heard of it, or it is one that is DOWN; its Raft is at " + member.raft());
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
                                    ? "there is no leader: nothing can be committed until a majority of the voters runs."
                                    : "no node tells how it is, for the reasons above. --server names the cluster, or "
                                            + EnvironmentDefaults.SERVERS_VARIABLE + " in the environment."));
        }
        return leader.isPresent() ? ExitCode.DONE : ExitCode.UNAVAILABLE;
    }

    /** Prints a node that was asked; the name that it is shown by. */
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

    /** What the node says, and what shows only beside the others. */
    private static List<String> troubles(NodeStatusBody status, ClusterStatus cluster) {
        List<String> troubles = new ArrayList<>(status.trouble());
        cluster.leader()
                .filter(leader -> !leader.brokerName().equals(status.brokerName()))
                .ifPresent(
                        leader -> troubles.add(
                                "brokerName=" + status.brokerName() + " here, but " + leader.brokerName()
                                        + " on the leader: consumers that ask this node may be told of no offset. Set it alike on all nodes"));
        return troubles;
    }
}
