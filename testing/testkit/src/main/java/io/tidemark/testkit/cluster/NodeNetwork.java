package io.tidemark.testkit.cluster;

import static io.tidemark.testkit.cluster.NetworkCommand.ip;
import static io.tidemark.testkit.cluster.NetworkCommand.ipIfPossible;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Gives each node of a cluster its own network namespace, and connects the nodes and this process to one switch, a bridge in
 * a further namespace. A {@link Cut} can separate nodes from each other and from clients. Needs root and iproute2; cuts need
 * nftables. The thread that created it owns it.
 */
public final class NodeNetwork implements AutoCloseable {

    private static final int EVERYTHING = 100;

    /** The switch port of this process, and so of all clients. */
    private static final String CLIENTS = "clients";

    private static final int SUBNETS = 254;

    /** Additional addresses end in 100 to 199. */
    private static final int ADDITIONAL = 100;

    private static final Pattern OUT_OF_ORDER = Pattern.compile("TCPOFOQueue\\s+(\\d+)");

    /**
     * Counts this process's networks, because several may exist at once. Other processes most likely start at another number.
     */
    private static final AtomicInteger MADE =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(SUBNETS));

    private final int number = MADE.getAndUpdate(made -> (made + 1) % SUBNETS) + 1;
    private final String prefix = "tm" + ProcessHandle.current().pid() + "x" + number;
    private final String subnet = "10.213." + number + ".";
    private final String switchboard = prefix + "sw";
    private final int nodes;
    private final Thread removeWithThisProcess = new Thread(this::remove, "remove-networks");
    private int cuts;
    private int addressesAdded;

    public NodeNetwork(int nodes) {
        this.nodes = nodes;
        Runtime.getRuntime().addShutdownHook(removeWithThisProcess);
        try {
            build();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Returns whether networks can be created. It tries, because root in a container may lack the permission. */
    public static boolean isAvailable() {
        if (!isInstalled("ip")) {
            return false;
        }
        try (NodeNetwork network = new NodeNetwork(1)) {
            return !network.hosts().isEmpty();
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Returns whether these networks can have IPv6 addresses, which a kernel may have disabled. */
    public static boolean hasIpv6() {
        if (!isInstalled("ip")) {
            return false;
        }
        try (NodeNetwork network = new NodeNetwork(1)) {
            return ip("-n %s -6 addr show dev lo", network.namespace(1)).contains("::1");
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Returns whether networks can also be cut. It tries, because the kernel may lack support. */
    public static boolean canBeCut() {
        if (!isInstalled("ip") || !isInstalled("nft")) {
            return false;
        }
        try (NodeNetwork network = new NodeNetwork(1);
                Cut cut = network.cut(List.of(network.fromClients(1)), EVERYTHING, "a trial")) {
            return cut.dropped() >= 0;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Returns whether frames can also be delayed. It tries, for the same reason. */
    public static boolean canHoldBack() {
        if (!canBeCut()) {
            return false;
        }
        try (NodeNetwork network = new NodeNetwork(2);
                SlowLane lane = network.holdBack(EVERYTHING, Duration.ofMillis(1))) {
            return lane.passed() >= 0;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Returns whether connections can be reset. It tries, for the same reason. */
    public static boolean canReset() {
        if (!isInstalled("ip")) {
            return false;
        }
        try (NodeNetwork network = new NodeNetwork(1);
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(network.subnet + "254"))) {
            // The shell holds a connection to this process while ss lists the sockets that it has destroyed.
            String script = "exec 3<>/dev/tcp/%s254/%d && ss -KHtn state established"
                    .formatted(network.subnet, server.getLocalPort());
            EndedProgram trial =
                    EndedProgram.of(List.of("ip", "netns", "exec", network.namespace(1), "bash", "-c", script));
            return trial.isGood() && trial.said().contains(network.address(1));
        } catch (IllegalStateException | IOException e) {
            return false;
        }
    }

    /** Returns the nodes' addresses, n1's first. */
    public List<String> hosts() {
        return IntStream.rangeClosed(1, nodes).mapToObj(this::address).toList();
    }

    /** Runs each node of the cluster in its own network, from its next start on. */
    public void host(LocalCluster cluster) {
        cluster.nodes().forEach(node -> node.runBy(entrance(numberOf(node)).toArray(String[]::new)));
    }

    /** Returns the command prefix that runs a process in a node's network. Nodes are numbered from 1. */
    public List<String> entrance(int node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    /** As {@link #entrance}, for the switch's own network. */
    List<String> switchEntrance() {
        return List.of("ip", "netns", "exec", switchboard);
    }

    /** Gives the switch an address, and returns it. */
    String addSwitchAddress() {
        String address = subnet + "253";
        ip("-n %s addr add %s/24 dev switch", switchboard, address);
        return address;
    }

    /** Gives the node another IPv4 address, and returns it. */
    String addAddress(ClusterNode node) {
        String address = subnet + (ADDITIONAL + addressesAdded++ % ADDITIONAL);
        ip("-n %s addr add %s/24 dev eth0", namespace(numberOf(node)), address);
        return address;
    }

    void removeAddress(ClusterNode node, String address) {
        ip("-n %s addr del %s/24 dev eth0", namespace(numberOf(node)), address);
    }

    /** Gives the node an IPv6 address, and returns it in brackets. */
    public String addIpv6Address(ClusterNode node) {
        String address = "fd74:6d::" + numberOf(node);
        ip("-n %s addr add %s/64 dev eth0 nodad", namespace(numberOf(node)), address);
        return "[" + address + "]";
    }

    /** Drops all traffic to and from this node, including that of clients. */
    public Cut unplug(ClusterNode node) {
        return unplug(numberOf(node), node.name());
    }

    /** As {@link #unplug(ClusterNode)}, by the node's number. */
    public Cut unplug(int node) {
        return unplug(node, "n" + node);
    }

    /**
     * Kills the node together with its host: its connections close, and then its address is silent until the cut is healed.
     * The caller starts the node again.
     */
    public Cut vanish(ClusterNode node) throws InterruptedException {
        return vanish(numberOf(node), node.name(), node::kill);
    }

    /** As {@link #vanish(ClusterNode)}, for any process in the network with this number. */
    public Cut vanish(int node, String name, Kill kill) throws InterruptedException {
        // Connection attempts are dropped first, so that none is refused however slowly the cut follows the kill.
        NetworkCommand.nft(
                namespace(node),
                "add table inet vanishing",
                "add chain inet vanishing input { type filter hook input priority 0; }",
                "add rule inet vanishing input tcp flags & (syn | ack) == syn drop");
        try {
            kill.run();
            return unplug(node, name + " killed and");
        } finally {
            NetworkCommand.nft(namespace(node), "delete table inet vanishing");
        }
    }

    /** Kills a process, and waits for its exit. */
    @FunctionalInterface
    public interface Kill {
        void run() throws InterruptedException;
    }

    private Cut unplug(int node, String name) {
        List<Cut.Way> ways = new ArrayList<>(waysBetweenNodes(node));
        ways.add(fromClients(node));
        ways.add(toClients(node));
        return cut(ways, EVERYTHING, name + " unplugged");
    }

    /** Drops all traffic between this node and the other nodes. Clients still reach it. */
    public Cut isolate(ClusterNode node) {
        return cut(waysBetweenNodes(numberOf(node)), EVERYTHING, node + " cut off from the other nodes");
    }

    /** Drops all traffic between nodes. Clients still reach all of them. */
    public Cut isolateAll() {
        return cut(waysBetweenNodes(), EVERYTHING, "all nodes cut off from each other");
    }

    /** Drops the traffic from one node to another. The other direction stays open. */
    public Cut cutOneWay(ClusterNode from, ClusterNode to) {
        return cut(List.of(way(numberOf(from), numberOf(to))), EVERYTHING, "nothing from " + from + " to " + to);
    }

    /** Drops the traffic to this node's Raft port, as a firewall does. The connections that the node opens still work. */
    public Cut blockCallsTo(ClusterNode node) {
        return blockCalls(node, Cut.Way::out, "tcp dport ", "no node can call " + node);
    }

    /** Drops this node's traffic, except that of its Raft port. The connections that other nodes open still work. */
    public Cut blockCallsFrom(ClusterNode node) {
        return blockCalls(node, Cut.Way::in, "tcp sport != ", node + " can call no node");
    }

    private Cut blockCalls(ClusterNode node, Function<Cut.Way, String> end, String match, String summary) {
        String raftPort = node.raftAddress().substring(node.raftAddress().lastIndexOf(':') + 1);
        List<Cut.Way> ways = waysBetweenNodes().stream()
                .filter(way -> end.apply(way).equals(port(numberOf(node))))
                .map(way -> new Cut.Way(way.in(), way.out(), match + raftPort))
                .toList();
        return cut(ways, EVERYTHING, summary);
    }

    /** Resets these nodes' connections to all other nodes, and returns how many there were. Clients keep theirs. */
    public long reset(List<ClusterNode> reset) {
        return reset.stream()
                .map(node -> ip(
                        "netns exec %s ss -KHtn state established dst %s0/24 and not dst %s254",
                        namespace(numberOf(node)), subnet, subnet))
                .flatMap(String::lines)
                .filter(line -> line.contains(subnet))
                .count();
    }

    /** Drops a percentage of the frames between nodes, and between nodes and clients. */
    public Cut lose(int percent) {
        List<Cut.Way> ways = new ArrayList<>(waysBetweenNodes());
        for (int node = 1; node <= nodes; node++) {
            ways.add(fromClients(node));
            ways.add(toClients(node));
        }
        return cut(ways, percent, percent + " % lost");
    }

    /** Delays a percentage of the frames between nodes in a queue that releases one frame per interval. */
    public SlowLane holdBack(int percent, Duration interval) {
        return SlowLane.make(switchboard, waysBetweenNodes(), percent, interval);
    }

    /** As {@link #holdBack(int, Duration)}, for all frames between this node and the others. */
    public SlowLane holdBack(ClusterNode node, Duration interval) {
        return SlowLane.make(switchboard, waysBetweenNodes(numberOf(node)), EVERYTHING, interval);
    }

    /** Flips each of these bits in one of every {@code oneIn} packets between nodes. */
    public BitFlips flip(List<BitFlips.Bit> bits, int oneIn) {
        return BitFlips.make(switchboard, waysBetweenNodes(), bits, oneIn);
    }

    /** Returns the number of TCP segments that the nodes' kernels have received out of order. */
    public long outOfOrder() {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> ip("netns exec %s nstat -asz TcpExtTCPOFOQueue", namespace(node)))
                .flatMap(said -> OUT_OF_ORDER.matcher(said).results())
                .mapToLong(count -> Long.parseLong(count.group(1)))
                .sum();
    }

    /** Sends one packet from a node's network to another's, without checking that it arrives. */
    public void sendPacket(ClusterNode from, ClusterNode to) {
        ip("netns exec %s bash -c echo>/dev/udp/%s/9", namespace(numberOf(from)), address(numberOf(to)));
    }

    @Override
    public void close() {
        remove();
        Runtime.getRuntime().removeShutdownHook(removeWithThisProcess);
    }

    private void build() {
        ip("netns add %s", switchboard);
        ip("-n %s link add name switch type bridge", switchboard);
        ip("-n %s link set dev switch up", switchboard);
        ip("link add name %s type veth peer name %s netns %s", clientsLink(), CLIENTS, switchboard);
        plugIn(CLIENTS);
        ip("addr add %s254/24 dev %s", subnet, clientsLink());
        ip("link set dev %s up", clientsLink());
        for (int node = 1; node <= nodes; node++) {
            String namespace = namespace(node);
            ip("netns add %s", namespace);
            ip("-n %s link add name eth0 type veth peer name %s netns %s", namespace, port(node), switchboard);
            plugIn(port(node));
            ip("-n %s addr add %s/24 dev eth0", namespace, address(node));
            ip("-n %s link set dev eth0 up", namespace);
            ip("-n %s link set dev lo up", namespace);
        }
    }

    private void plugIn(String port) {
        ip("-n %s link set dev %s master switch up", switchboard, port);
    }

    private void remove() {
        // Delete links first, because the kernel destroys a namespace only some time after its name is gone.
        ipIfPossible("link del dev %s", clientsLink());
        for (int node = 1; node <= nodes; node++) {
            ipIfPossible("-n %s link del dev %s", switchboard, port(node));
            ipIfPossible("netns del %s", namespace(node));
        }
        ipIfPossible("netns del %s", switchboard);
    }

    private Cut cut(List<Cut.Way> ways, int percent, String summary) {
        if (cuts == 0) {
            NetworkCommand.nft(switchboard, "add table " + Cut.TABLE);
        }
        cuts++;
        return Cut.make(switchboard, "cut" + cuts, ways, percent, summary);
    }

    /** Returns the paths from and to this node. */
    private List<Cut.Way> waysBetweenNodes(int node) {
        String port = port(node);
        return waysBetweenNodes().stream()
                .filter(way -> way.in().equals(port) || way.out().equals(port))
                .toList();
    }

    private List<Cut.Way> waysBetweenNodes() {
        return IntStream.rangeClosed(1, nodes)
                .boxed()
                .flatMap(from ->
                        IntStream.rangeClosed(1, nodes).filter(to -> to != from).mapToObj(to -> way(from, to)))
                .toList();
    }

    private Cut.Way way(int from, int to) {
        return new Cut.Way(port(from), port(to));
    }

    private Cut.Way fromClients(int node) {
        return new Cut.Way(CLIENTS, port(node));
    }

    private Cut.Way toClients(int node) {
        return new Cut.Way(port(node), CLIENTS);
    }

    private String namespace(int node) {
        return prefix + "n" + node;
    }

    /** Returns the switch port of the node. */
    private static String port(int node) {
        return "node" + node;
    }

    /** Returns the name of this process's link. */
    private String clientsLink() {
        return prefix + "c";
    }

    private String address(int node) {
        return subnet + node;
    }

    /**
     * Returns the number of a node's network. It goes by address, because a later node may reuse an earlier node's network.
     */
    static int numberOf(ClusterNode node) {
        String host = node.address().host();
        return Integer.parseInt(host.substring(host.lastIndexOf('.') + 1));
    }

    private static boolean isInstalled(String program) {
        return new InstalledProgram(program).isThere();
    }
}
