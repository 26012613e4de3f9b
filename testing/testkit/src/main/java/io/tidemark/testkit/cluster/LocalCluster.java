package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkClientBuilder;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.protocol.NodeStatusBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cluster of real server processes on this machine, with one directory per node. The thread that created it owns it. Its
 * processes end with this JVM at the latest.
 */
public final class LocalCluster implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);

    private static final int TAIL_LINES = 60;

    private final Path directory;
    private final ServerLauncher launcher;
    private final FreePorts ports = new FreePorts();
    private final List<ClusterNode> nodes = new CopyOnWriteArrayList<>();

    /** The settings of every node, including nodes added later. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    /** The nodes that were removed with {@link #giveUp}. */
    private final List<ClusterNode> former = new ArrayList<>();

    private final Thread endWithThisProcess = new Thread(this::endAll, "end-cluster");

    /** Creates the nodes n1, n2, ... on these hosts, without starting them. */
    public LocalCluster(Path directory, List<String> hosts, ServerLauncher launcher) {
        this.directory = directory;
        this.launcher = launcher;
        hosts.forEach(host -> nodes.add(make(host)));
        set("members", members(nodes));
        Runtime.getRuntime().addShutdownHook(endWithThisProcess);
    }

    /** Creates another node on the host of an existing one, without starting it. Its settings name both nodes. */
    public ClusterNode newcomer(ClusterNode present) {
        return newcomer(present, present);
    }

    /** As {@link #newcomer(ClusterNode)}, on the host of {@code housemate}. */
    public ClusterNode newcomer(ClusterNode present, ClusterNode housemate) {
        ClusterNode node = newcomer(present, housemate.address().host());
        node.runBeside(housemate);
        return node;
    }

    /** As {@link #newcomer(ClusterNode)}, on a host of its own. */
    public ClusterNode newcomer(ClusterNode present, String host) {
        ClusterNode node = make(host);
        node.set("members", members(List.of(node, present)));
        nodes.add(node);
        return node;
    }

    /**
     * Stops tracking a node, which may keep running until the cluster closes. The other nodes' settings then name the
     * remaining members, so that a node that loses its data finds them.
     */
    public void giveUp(ClusterNode node) {
        nodes.remove(node);
        former.add(node);
        set("members", members(nodes));
    }

    /** Gives the members' Raft ports other hosts than their client ports. Call before any node has started. */
    public void addressMembersBy(Function<ClusterNode, String> host) {
        nodes.forEach(node -> node.raftHost(host.apply(node)));
        set("members", members(nodes));
    }

    private ClusterNode make(String host) {
        String name = "n" + (nodes.size() + former.size() + 1);
        try {
            ClusterNode node = new ClusterNode(
                    name,
                    directory.resolve(name),
                    new ServerAddress(host, ports.next(host)),
                    new ServerAddress(host, ports.next(host)).toString(),
                    new ServerAddress(host, ports.next(host)),
                    launcher);
            settings.forEach(node::set);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String members(List<ClusterNode> named) {
        return named.stream()
                .map(node -> node.name() + "=" + node.raftAddress())
                .collect(joining(","));
    }

    public List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the node with this name. */
    public ClusterNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }

    public List<ClusterNode> runningNodes() {
        return nodes.stream().filter(ClusterNode::isRunning).toList();
    }

    /** Returns all nodes except these. */
    public List<ClusterNode> others(ClusterNode... excepted) {
        return nodes.stream()
                .filter(node -> !Arrays.asList(excepted).contains(node))
                .toList();
    }

    /** Changes a setting for the next start of every node, including nodes added later. */
    public void set(String key, String value) {
        settings.put(key, value);
        nodes.forEach(node -> node.set(key, value));
    }

    /** Returns a new client of all nodes that retries through elections. The caller closes it. */
    public TidemarkClient client() {
        return clientBuilder().deadline(ClusterNode.PATIENCE).build();
    }

    /** Returns a builder for clients of all nodes, with the default settings. */
    public TidemarkClientBuilder clientBuilder() {
        return TidemarkClient.builder()
                .servers(nodes.stream().map(node -> node.address().toString()).toArray(String[]::new));
    }

    /** Starts all nodes for the first time, and returns when every one knows the leader. */
    public ClusterNode form() {
        nodes.forEach(ClusterNode::startForming);
        return awaitAllFollow();
    }

    /** Starts the nodes that do not run, and returns when every one knows the leader. */
    public ClusterNode start() {
        nodes.stream().filter(node -> !node.isRunning()).forEach(ClusterNode::start);
        return awaitAllFollow();
    }

    /** Waits for a leader, ends it by SIGKILL, and returns it. */
    public ClusterNode killLeader() {
        ClusterNode leader = awaitLeader();
        leader.kill();
        return leader;
    }

    /** Transfers leadership to the node, and retries until it leads. */
    public void makeLeader(ClusterNode node) {
        await(node + " leads")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(failure -> failure instanceof UnavailableException
                        || failure instanceof RefusedException
                        || failure instanceof OutcomeUnknownException)
                .until(() -> {
                    ClusterNode leader = awaitAllFollow();
                    if (leader != node) {
                        try (TidemarkConnection connection = leader.connect()) {
                            connection.transferLeadership(Optional.of(node.name()));
                        }
                    }
                    return leader == node;
                });
    }

    /** Sends SIGKILL to all running nodes, as nearly simultaneously as possible. */
    public void killAll() {
        List<ClusterNode> running = runningNodes();
        running.forEach(ClusterNode::sendKill);
        running.forEach(ClusterNode::awaitExit);
    }

    /** Sends SIGSTOP to all nodes, as nearly simultaneously as possible. */
    public void pauseAll() {
        signalAll("STOP");
        nodes.forEach(ClusterNode::awaitStands);
    }

    /** Sends SIGCONT to all nodes. */
    public void resumeAll() {
        signalAll("CONT");
    }

    private void signalAll(String signal) {
        Signals.send(signal, nodes.stream().map(ClusterNode::running).toArray(Process[]::new));
    }

    /** Returns the node that reports being leader in the highest term that any running node knows. */
    public Optional<ClusterNode> leader() {
        return leaderAmong(runningNodes());
    }

    /** As {@link #leader}, but queries only these nodes. */
    private Optional<ClusterNode> leaderAmong(List<ClusterNode> asked) {
        return asked.stream()
                .flatMap(node -> node.status().stream())
                .max(Comparator.comparingLong(NodeStatusBody::term)
                        .thenComparing(status -> status.role().equals("LEADER")))
                .filter(status -> status.role().equals("LEADER"))
                .map(status -> node(status.name()));
    }

    /** Returns the highest term in which one of these nodes has known a leader. */
    public long termAmong(List<ClusterNode> asked) {
        return asked.stream()
                .flatMap(node -> node.status().stream())
                .mapToLong(NodeStatusBody::term)
                .max()
                .orElseThrow(() -> new IllegalStateException("none of " + asked + " responds"));
    }

    /** Waits for a leader. */
    public ClusterNode awaitLeader() {
        return awaitLeader(this::leader);
    }

    /** Waits for a leader among these nodes, without querying any other node. */
    public ClusterNode awaitLeaderAmong(List<ClusterNode> asked) {
        return awaitLeader(() -> leaderAmong(asked));
    }

    private static ClusterNode awaitLeader(Callable<Optional<ClusterNode>> leader) {
        return await("a leader")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(POLL)
                .until(leader, Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until all nodes that run know one leader, in the same term, and returns it. */
    public ClusterNode awaitAllFollow() {
        String leader = await("every running node knows the leader")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(POLL)
                .until(this::commonLeader, name -> !name.isEmpty());
        return node(leader);
    }

    /** Waits until this node responds and knows the leader. Fails if it exits. */
    public void awaitFollows(ClusterNode node) {
        awaitFollows(List.of(node));
    }

    /**
     * As {@link #awaitFollows(ClusterNode)}. Fails as soon as any of the nodes exits, because that may be why the others have
     * no leader.
     */
    public void awaitFollows(List<ClusterNode> awaited) {
        await("each of " + awaited + " knows the leader")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(POLL)
                .failFast(() -> awaited.forEach(LocalCluster::requireRuns))
                .until(() -> awaited.stream().allMatch(LocalCluster::knowsLeader));
    }

    private static void requireRuns(ClusterNode node) {
        if (!node.isRunning()) {
            throw new IllegalStateException(node + " has ended with code " + node.awaitExit());
        }
    }

    private static boolean knowsLeader(ClusterNode node) {
        return node.status().filter(status -> !status.leader().isEmpty()).isPresent();
    }

    /** Waits until every node that runs counts this one among the voters. */
    public void awaitVoter(ClusterNode voter) {
        for (ClusterNode node : runningNodes()) {
            await(node + " counts " + voter + " among the voters")
                    .atMost(ClusterNode.PATIENCE)
                    .pollInterval(POLL)
                    .until(() -> node.status().stream()
                            .flatMap(status -> status.members().stream())
                            .anyMatch(member -> member.name().equals(voter.name()) && member.voter()));
        }
    }

    /**
     * Waits until all running nodes have the same table at the same index, and each has published it as its
     * consumerOffset.json. Call only after all commits have ended.
     */
    public void awaitEqualReplicas() {
        new ReplicaCheck(runningNodes()).awaitEqual();
    }

    /** Returns each node's directory and the last lines of its log. */
    public String report() {
        StringBuilder report = new StringBuilder();
        for (ClusterNode node : all()) {
            report.append("---- %s %s running=%s console=%s%n"
                    .formatted(node.name(), node.address(), node.isRunning(), node.console()));
            tail(node).forEach(line -> report.append(line).append(System.lineSeparator()));
        }
        return report.toString();
    }

    /** Ends all processes. */
    @Override
    public void close() {
        endAll();
        Runtime.getRuntime().removeShutdownHook(endWithThisProcess);
    }

    private void endAll() {
        all().forEach(ClusterNode::end);
    }

    private List<ClusterNode> all() {
        return Stream.concat(nodes.stream(), former.stream()).toList();
    }

    /** Returns the leader's name, or "" until all nodes agree. */
    private String commonLeader() {
        List<NodeStatusBody> statuses = new ArrayList<>();
        for (ClusterNode node : runningNodes()) {
            Optional<NodeStatusBody> status = node.status();
            if (status.isEmpty()) {
                return "";
            }
            statuses.add(status.get());
        }
        List<String> leaders =
                statuses.stream().map(NodeStatusBody::leader).distinct().toList();
        long terms =
                statuses.stream().mapToLong(NodeStatusBody::term).distinct().count();
        boolean leads = statuses.stream().anyMatch(status -> status.role().equals("LEADER"));
        return leaders.size() == 1 && terms == 1 && leads ? leaders.get(0) : "";
    }

    private static List<String> tail(ClusterNode node) {
        try {
            if (!Files.exists(node.console())) {
                return Collections.emptyList();
            }
            List<String> lines = new String(Files.readAllBytes(node.console()), UTF_8)
                    .lines()
                    .toList();
            return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        } catch (IOException e) {
            return List.of("its log cannot be read: " + e);
        }
    }
}
