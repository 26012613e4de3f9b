package io.tidemark.testkit.cluster;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives a cluster's members host names, which the nodes resolve through the C library and a {@link NameServer} on their
 * switch. Each name points to a second IP address of its node, so that it can change while clients keep the first. The
 * thread that created it owns it.
 */
public final class NodeNames implements Closeable {

    /** Runs in the private mount namespace that {@code ip netns exec} creates, so the machine's files stay as they are. */
    private static final String USE_NAME_SERVER = "mount --bind \"$0/resolv.conf\" /etc/resolv.conf"
            + " && mount --bind \"$0/nsswitch.conf\" /etc/nsswitch.conf && exec \"$@\"";

    private final NodeNetwork network;
    private final Path directory;
    private final Process server;
    private final Map<ClusterNode, String> addresses = new HashMap<>();
    private final Map<ClusterNode, String> records = new HashMap<>();

    /** Starts the name server and configures the nodes. Call before any node has started. */
    public NodeNames(NodeNetwork network, LocalCluster cluster, Path directory) throws IOException {
        this.network = network;
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        String serverAddress = network.addSwitchAddress();
        Files.writeString(directory.resolve("resolv.conf"), "nameserver " + serverAddress + "\n");
        Files.writeString(directory.resolve("nsswitch.conf"), "hosts: files dns\n");
        cluster.addressMembersBy(NodeNames::hostName);
        for (ClusterNode node : cluster.nodes()) {
            List<String> command = new ArrayList<>(network.entrance(NodeNetwork.numberOf(node)));
            command.addAll(List.of("sh", "-c", USE_NAME_SERVER, this.directory.toString()));
            node.runBy(command.toArray(String[]::new));
            addresses.put(node, network.addAddress(node));
            publish(node);
        }
        server = startServer(serverAddress);
        await("the name server listens")
                .atMost(ClusterNode.PATIENCE)
                .failFast("the name server exited; see " + log(), () -> !server.isAlive())
                .until(() -> Files.readAllLines(log()).contains(NameServer.LISTENING));
    }

    private Process startServer(String address) throws IOException {
        List<String> command = new ArrayList<>(network.switchEntrance());
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                NameServer.class.getName(),
                address,
                directory.resolve("zone").toString()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    public static String hostName(ClusterNode node) {
        return node.name() + ".tidemark.test";
    }

    /** Replaces the node's IP address, without closing connections or updating its record. Returns the new address. */
    public String move(ClusterNode node) {
        String next = network.addAddress(node);
        String previous = addresses.put(node, next);
        if (previous != null) {
            network.removeAddress(node, previous);
        }
        return next;
    }

    /** Points the node's name to its current address. */
    public void publish(ClusterNode node) throws IOException {
        records.put(node, addresses.get(node));
        respond();
    }

    /** Deletes the node's record. */
    public void withdraw(ClusterNode node) throws IOException {
        records.remove(node);
        respond();
    }

    /** Makes the server drop all queries until {@link #respond}. */
    public void silence() throws IOException {
        writeZone(NameServer.SILENT);
    }

    /** Makes the server respond with the current records. */
    public void respond() throws IOException {
        writeZone(records.entrySet().stream()
                .map(entry -> hostName(entry.getKey()) + " " + entry.getValue())
                .collect(joining("\n")));
    }

    /** Returns the number of queries dropped so far. */
    public long dropped() throws IOException {
        return Files.readAllLines(log()).stream()
                .filter(NameServer.DROPPED::equals)
                .count();
    }

    private void writeZone(String text) throws IOException {
        Path next = Files.writeString(directory.resolve("zone.next"), text);
        Files.move(next, directory.resolve("zone"), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path log() {
        return directory.resolve("name-server.log");
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
