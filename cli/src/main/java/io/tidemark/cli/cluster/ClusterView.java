package io.tidemark.cli.cluster;

import io.tidemark.advice.SplitCluster;
import io.tidemark.advice.Voters;
import io.tidemark.cli.connect.EnvironmentDefaults;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.ClusterSurvey;
import io.tidemark.client.NodeReport;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import io.tidemark.core.protocol.WarningCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The nodes' reports on themselves, and what follows for the cluster. */
public final class ClusterView {

    private static final String EFFECT = "Brokers keep serving their consumers, but no failover is protected.";

    private final ClusterSurvey survey;
    private final ClusterStatus cluster;
    private final Servers servers;
    private final Terminal terminal;

    /** One node. The fields after {@code role} are null if it has not responded. */
    public record Node(
            String name,
            String role,
            @Nullable String client,
            @Nullable Long term,
            @Nullable Long applied,
            @Nullable Long positions,
            @Nullable String tableHash,
            @Nullable String version,
            List<String> trouble) {

        static Node silent(String name, String role, @Nullable String client, String trouble) {
            return new Node(name, role, client, null, null, null, null, null, List.of(trouble));
        }
    }

    private ClusterView(ClusterSurvey survey, Servers servers, Terminal terminal) {
        this.survey = survey;
        this.cluster = survey.report().status();
        this.servers = servers;
        this.terminal = terminal;
    }

    /** Asks the given nodes, and all members that they report. */
    public static ClusterView read(Servers servers, Terminal terminal) throws TidemarkException {
        return new ClusterView(servers.clusterSurvey(), servers, terminal);
    }

    public boolean hasLeader() {
        return cluster.leader().isPresent();
    }

    public int exitCode() {
        return split(cluster).isPresent()
                ? ExitCode.FAILED
                : hasLeader() && fault().isEmpty() ? ExitCode.DONE : ExitCode.UNAVAILABLE;
    }

    /** Returns the cluster's state in a sentence or two. */
    public String summary() {
        return fault().or(() -> cluster.leader()
                        .map(found -> found.name() + " leads cluster " + found.clusterId() + "."
                                + lostSpare().map(" "::concat).orElse("")))
                .orElseGet(this::whyNoLeader);
    }

    /** Returns the warning that the cluster tolerates no further failure. */
    public Optional<String> lostSpare() {
        return voters().flatMap(Voters::lostSpare);
    }

    /** Returns whether any node has responded. */
    public boolean isHeard() {
        return cluster.nodes().stream().anyMatch(node -> node.status().isPresent());
    }

    /** Returns what is wrong although there may be a leader. */
    Optional<String> fault() {
        return split(cluster)
                .map(warning -> warning + ".")
                .or(() -> voters().flatMap(Voters::whyNoWrites)
                        .map(cause -> "nothing can be committed: " + cause + ". " + EFFECT));
    }

    /** Returns each warning of each node, after the node's name. */
    public List<String> troubles() {
        return nodes().stream()
                .flatMap(node -> node.trouble().stream()
                        .map(trouble -> node.name().equals(node.client()) && trouble.contains(node.name())
                                ? trouble
                                : node.name() + ": " + trouble))
                .toList();
    }

    public List<Node> nodes() {
        return nodes(true);
    }

    /** @param marksLate whether a node that may only be slow gets a role of its own */
    List<Node> nodes(boolean marksLate) {
        List<Node> nodes = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        for (NodeReport report : cluster.nodes()) {
            Node node = report.status()
                    .map(status -> responding(report, status))
                    .orElseGet(() -> silent(report, marksLate));
            // A member may have been queried at both its given and its advertised address.
            if (shown.add(node.name()) || report.status().isPresent()) {
                nodes.add(node);
            }
        }
        cluster.unheard().stream()
                .filter(member -> !shown.contains(member.name()))
                .forEach(member -> nodes.add(Node.silent(
                        member.name(),
                        "UNHEARD",
                        member.client().isEmpty() ? null : member.client(),
                        "no response from this member (it may be a node listed as DOWN); Raft address "
                                + member.raft())));
        return nodes;
    }

    private Node responding(NodeReport report, NodeStatusBody status) {
        return new Node(
                status.name(),
                status.role(),
                status.client(),
                status.term(),
                status.applied(),
                status.positions(),
                status.tableHash(),
                survey.report().versions().get(report.address()),
                troubles(status, cluster));
    }

    private Node silent(NodeReport node, boolean marksLate) {
        String address = node.address().toString();
        String name = cluster.unheard().stream()
                .filter(member -> member.client().equals(address))
                .map(Member::name)
                .findFirst()
                .orElseGet(() -> servers.nameOf(node));
        boolean late = marksLate && survey.isLate(node);
        String trouble =
                late && !survey.isLookupLate(node) ? "did not respond in time, and may be running" : node.failure();
        return Node.silent(name, late ? "NO RESPONSE" : "DOWN", address, trouble);
    }

    private Optional<Voters> voters() {
        return cluster.leader()
                .map(leader -> new Voters(leader.members().stream()
                        .filter(Member::voter)
                        .map(member -> voter(member.name(), leader))
                        .toList()));
    }

    private Voters.Voter voter(String name, NodeStatusBody leader) {
        Optional<NodeStatusBody> status = cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(node -> node.name().equals(name))
                .findFirst();
        return new Voters.Voter(
                name,
                status.map(NodeStatusBody::role).orElse(""),
                Voters.Log.of(name, status.map(NodeStatusBody::trouble).orElse(List.of()), leader.trouble()),
                status.map(node -> leader.applied() - node.applied()).orElse(0L));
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

    private String whyNoLeader() {
        long late = cluster.nodes().stream().filter(survey::isLate).count();
        long unresolved = cluster.nodes().stream().filter(survey::isLookupLate).count();
        if (unresolved > 0) {
            return "no leader has responded, and the name lookup timed out for " + ChangePlan.count(unresolved, "node")
                    + ", which may be running. Check the DNS server, or raise --answer-timeout.";
        } else if (late > 0) {
            return "no leader has responded, and " + ChangePlan.count(late, "node")
                    + " did not respond in time. A node on an overloaded"
                    + " host may still be running. Try again, or raise --answer-timeout.";
        } else if (isHeard()) {
            return "there is no leader: nothing can be committed until a majority of the voters is running, and its nodes reach each other on the Raft port. "
                    + EFFECT;
        }
        return "no node reported its status, for the reasons above."
                + (servers.areNamed(terminal)
                        ? ""
                        : " Specify the cluster with --server, or with " + EnvironmentDefaults.SERVERS_VARIABLE
                                + " in the environment.");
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
