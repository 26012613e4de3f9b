package io.tidemark.scenarios.fault;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;
import static java.util.stream.Collectors.joining;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeNames;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Host names for the nodes, whose lookups can hang in the C library. A broker gets a mount namespace with its own hosts
 * file, and a DNS server on loopback that never responds. Owned by one thread.
 */
public final class HangingNames implements Closeable {

    private static final String DNS_HOST = "127.0.53.1";

    private static final String JAVA = """
            #!/bin/sh
            exec unshare --mount sh -ec '
                for file in hosts resolv.conf nsswitch.conf; do mount --bind "$0/$file" "/etc/$file"; done
                exec "$0/real/bin/java" -Dsun.net.inetaddr.ttl=0 "$@"' "${0%/bin/java}" "$@"
            """;

    private final Path home;
    private final List<ClusterNode> nodes;
    private final DatagramSocket dns;

    /**
     * Creates a Java home whose programs use these names. At first, all of them resolve.
     *
     * @throws MissingToolException without the permission to mount
     */
    public HangingNames(Path home, List<ClusterNode> nodes) throws IOException {
        if (!Requirement.MOUNT.isMet()) {
            throw new MissingToolException("needs root that may mount, to give brokers their own DNS server");
        }
        this.home = home;
        this.nodes = nodes;
        Path java =
                Files.writeString(Files.createDirectories(home.resolve("bin")).resolve("java"), JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(home.resolve("real"), JavaRuntime.current().home());
        Files.writeString(home.resolve("resolv.conf"), "nameserver " + DNS_HOST + "\n");
        Files.writeString(home.resolve("nsswitch.conf"), "hosts: files dns\n");
        hangFor(List.of());
        dns = new DatagramSocket(new InetSocketAddress(DNS_HOST, 53));
    }

    /** Makes a broker that has not started yet address the nodes by name, without caching their addresses. */
    public void useIn(Broker broker) {
        broker.installation()
                .useJava(new JavaRuntime(home, JavaRuntime.current().major()));
        broker.set(
                "tidemarkServers",
                nodes.stream()
                        .map(node ->
                                NodeNames.hostName(node) + ":" + node.address().port())
                        .collect(joining(",")));
    }

    /** Makes the lookups of exactly these nodes hang from now on, each for the resolver's 10 s. */
    public void hangFor(List<ClusterNode> gone) throws IOException {
        String lines = nodes.stream()
                .map(node -> (gone.contains(node) ? "#" : " ") + HOST + " " + NodeNames.hostName(node) + "\n")
                .collect(joining());
        // The file keeps its length and is not truncated, so no lookup misses another node's line.
        Files.writeString(
                home.resolve("hosts"), lines + Files.readString(Path.of("/etc/hosts")), StandardOpenOption.CREATE);
    }

    @Override
    public void close() {
        dns.close();
    }
}
