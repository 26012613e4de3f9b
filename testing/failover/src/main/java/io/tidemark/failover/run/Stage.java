package io.tidemark.failover.run;

import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.NodeNetwork;
import io.tidemark.testkit.cluster.ServerLauncher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of three nodes and its environment, for all rounds of one fault. Each node has its own network if the machine
 * allows that; otherwise all use loopback. The run's thread owns it.
 */
public final class Stage implements Closeable {

    private static final int NODES = 3;

    private final Path directory;
    private final @Nullable NodeNetwork network;
    private final LocalCluster cluster;
    private final Deque<Closeable> props = new ArrayDeque<>();

    /** Makes the nodes; none is started. */
    Stage(Path directory, ServerLauncher launcher, boolean networks) {
        this.directory = directory;
        this.network = networks ? new NodeNetwork(NODES) : null;
        List<String> hosts = network == null ? Collections.nCopies(NODES, "127.0.0.1") : network.hosts();
        cluster = new LocalCluster(directory, hosts, launcher);
        if (network != null) {
            network.host(cluster);
        }
    }

    /** Where the nodes' directories lie. */
    public Path directory() {
        return directory;
    }

    public LocalCluster cluster() {
        return cluster;
    }

    /**
     * Returns the nodes' networks.
     *
     * @throws IllegalStateException if they are on loopback; a fault that needs networks lists that requirement
     */
    public NodeNetwork network() {
        if (network == null) {
            throw new IllegalStateException("the nodes have no networks of their own");
        }
        return network;
    }

    /** Closes a resource after the nodes have ended, and before the resources that were registered earlier. */
    public <T extends Closeable> T closeAtEnd(T prop) {
        props.push(prop);
        return prop;
    }

    /** Ends the nodes and removes their environment. Their files stay. */
    @Override
    public void close() throws IOException {
        cluster.close();
        while (!props.isEmpty()) {
            props.pop().close();
        }
        if (network != null) {
            network.close();
        }
    }
}
