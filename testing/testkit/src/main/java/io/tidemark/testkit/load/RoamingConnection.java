package io.tidemark.testkit.load;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client's connection to one node after the other. One thread owns it. */
public final class RoamingConnection implements AutoCloseable {

    private final Supplier<List<ClusterNode>> nodes;
    private final Random random;

    /** The failure of each node whose last connection attempt failed. */
    private final Map<ClusterNode, UnavailableException> failures = new HashMap<>();

    private ClusterNode node;
    private @Nullable TidemarkConnection connection;

    /** @param nodes supplies the nodes that it may move to */
    public RoamingConnection(Supplier<List<ClusterNode>> nodes, ClusterNode first, Random random) {
        this.nodes = nodes;
        this.node = first;
        this.random = random;
    }

    /** Returns the open connection, or opens one. If the node is down, the next call tries another. */
    public TidemarkConnection open() throws UnavailableException {
        TidemarkConnection present = connection;
        if (present != null) {
            return present;
        }
        try {
            TidemarkConnection opened = connect();
            connection = opened;
            return opened;
        } catch (UnavailableException e) {
            failures.put(node, e);
            leave();
            throw e;
        }
    }

    /** Probes a node that was down first: an event loop for each retry would take CPU time from the nodes that start. */
    private TidemarkConnection connect() throws UnavailableException {
        UnavailableException last = failures.remove(node);
        if (last != null && node.refusesConnections()) {
            throw last;
        }
        return node.connect();
    }

    /** Closes the connection; the next one goes to any node. */
    public void leave() {
        close();
        List<ClusterNode> present = nodes.get(); // the members may have changed
        node = present.get(random.nextInt(present.size()));
    }

    public ClusterNode node() {
        return node;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
