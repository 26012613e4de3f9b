package io.tidemark.cli.cluster;

import io.tidemark.advice.SplitCluster;
import io.tidemark.cli.connect.EnvironmentDefaults;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.ClusterReport;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.ClusterSurvey;
import io.tidemark.client.NodeReport;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import io.tidemark.core.protocol.WarningCode;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private static final String EFFECT = "Brokers that observe, and their consumers, are not affected.";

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
        ClusterSurvey survey = servers.clusterSurvey();
        ClusterStatus cluster = survey.report().status();
        try (RowPrinter rows = output.rows(terminal, columns())) {
            Set<String> shown = new HashSet<>();
            for (NodeReport node : cluster.nodes()) {
                print(rows, node, survey, shown);
            }
            for (Member member : cluster.unheard()) {
                if (!shown.contains(member.name())) {
                    List<String> trouble =
                            List.of("no response from this member (it may be a node listed as DOWN); Raft address "
                                    + member.raft());
                    String client = member.client().isEmpty() ? null : member.client();
                    row(rows, null, trouble, member.name(), "UNHEARD", client, null, null, null, null);
                }
            }
        }
        Optional<NodeStatusBody> leader = cluster.leader();
        Optional<String> split = split(cluster);
        if (split.isPresent()) {
            terminal.say(split.get() + ".");
            return ExitCode.FAILED;
        }
        Optional<String> blocked = leader.flatMap(found -> whyNoWrites(found, cluster));
        if (blocked.isPresent()) {
            terminal.say("nothing can be committed: " + blocked.get() + ". " + EFFECT);
            return ExitCode.UNAVAILABLE;
        }
        if (output.forPeople()) {
            terminal.say(leader.map(found -> found.name() + " leads cluster " + found.clusterId() + ".")
                    .orElseGet(() -> whyNoLeader(survey)));
        }
        return leader.isPresent() ? ExitCode.DONE : ExitCode.UNAVAILABLE;
    }

    /** Returns why no write can succeed although there is a leader. */
    private static Optional<String> whyNoWrites(NodeStatusBody leader, ClusterStatus cluster) {
        if (WarningCode.LOG_FULL.isIn(leader.trouble())) {
            return Optional.of("the log's disk is full on the leader " + leader.name() + ". Free some space there");
        }
        List<String> voters = leader.members().stream()
                .filter(Member::voter)
                .map(Member::name)
                .toList();
        List<String> stalled = cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(node -> voters.contains(node.name()) && WarningCode.LOG_STALLED.isIn(node.trouble()))
                .map(NodeStatusBody::name)
                .distinct()
                .toList();
        // A member that this command cannot reach may still store entries, unless the leader reports that it does not.
        List<String> idle = WarningCode.FOLLOWERS_STALLED.nodesIn(leader.trouble());
        List<String> lost = voters.stream()
                .filter(voter -> stalled.contains(voter) || idle.contains(voter))
                .toList();
        return !lost.isEmpty() && voters.size() - lost.size() <= voters.size() / 2
                ? Optional.of("a majority of the voters must store each write, but none is stored on "
                        + Words.some(lost) + ". Check the disks there")
                : Optional.empty();
    }

    /** Returns the warning of a split, which the ids of the nodes' clusters or a node's own warning show. */
    private static Optional<String> split(ClusterStatus cluster) {
        List<NodeStatusBody> nodes = cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(node -> !node.leader().isEmpty())
                .toList();
        List<String> others = nodes.stream()
                .filter(node -> !node.clusterId().equals(nodes.get(0).clusterId()))
                .map(NodeStatusBody::name)
                .toList();
        return others.isEmpty()
                ? nodes.stream()
                        .flatMap(node -> node.trouble().stream())
                        .filter(WarningCode.SPLIT::isIn)
                        .findFirst()
                : Optional.of(SplitCluster.warning(others));
    }

    private String whyNoLeader(ClusterSurvey survey) {
        ClusterStatus cluster = survey.report().status();
        long late = cluster.nodes().stream().filter(survey::isLate).count();
        long unresolved = cluster.nodes().stream().filter(survey::isLookupLate).count();
        if (unresolved > 0) {
            return "no leader has responded, and the name lookup timed out for " + ChangePlan.count(unresolved, "node")
                    + ", which may be running. Check the DNS server, or raise --answer-timeout.";
        } else if (late > 0) {
            return "no leader has responded, and " + ChangePlan.count(late, "node")
                    + " did not respond in time. A node on an overloaded"
                    + " host may still be running. Try again, or raise --answer-timeout.";
        } else if (cluster.nodes().stream().anyMatch(node -> node.status().isPresent())) {
            return "there is no leader: nothing can be committed until a majority of the voters is running, and its nodes reach each other on the Raft port. "
                    + EFFECT;
        }
        return "no node reported its status, for the reasons above."
                + (servers.areNamed(terminal)
                        ? ""
                        : " Specify the cluster with --server, or with " + EnvironmentDefaults.SERVERS_VARIABLE
                                + " in the environment.");
    }

    /** Prints the row of a queried node and adds its name to {@code shown}. */
    private void print(RowPrinter rows, NodeReport node, ClusterSurvey survey, Set<String> shown) throws IOException {
        ClusterReport report = survey.report();
        ClusterStatus cluster = report.status();
        if (node.status().isEmpty()) {
            String address = node.address().toString();
            String name = cluster.unheard().stream()
                    .filter(member -> member.client().equals(address))
                    .map(Member::name)
                    .findFirst()
                    .orElseGet(() -> servers.nameOf(node));
            // A member may have been queried at both its given and its advertised address.
            if (shown.add(name)) {
                boolean late = output.forPeople() && survey.isLate(node);
                String trouble = late && !survey.isLookupLate(node)
                        ? "did not respond in time, and may be running"
                        : node.failure();
                row(rows, null, List.of(trouble), name, late ? "NO RESPONSE" : "DOWN", address, null, null, null, null);
            }
            return;
        }
        NodeStatusBody status = node.status().get();
        row(
                rows,
                report.versions().get(node.address()),
                troubles(status, cluster),
                status.name(),
                status.role(),
                status.client(),
                status.term(),
                status.applied(),
                status.positions(),
                status.tableHash());
        shown.add(status.name());
    }

    private List<String> columns() {
        return output.forPeople() ? TABLE_COLUMNS : COLUMNS;
    }

    private void row(RowPrinter rows, @Nullable String version, List<String> trouble, @Nullable Object... leading)
            throws IOException {
        List<@Nullable Object> cells = new ArrayList<>(Arrays.asList(leading));
        cells.add(trouble);
        cells.add(columns().indexOf("version"), version);
        rows.row(cells.toArray());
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
