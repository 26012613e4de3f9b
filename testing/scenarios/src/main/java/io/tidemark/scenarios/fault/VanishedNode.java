package io.tidemark.scenarios.fault;

import io.tidemark.client.ServerAddress;
import io.tidemark.testkit.SilentPort;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A node that has gone with its host: its connections have closed, and its ports drop every SYN. Owned by one thread. */
public final class VanishedNode implements Closeable {

    private final ClusterNode node;
    private final List<Link> links;
    private final List<SilentPort> ports = new ArrayList<>();

    /** Kills the node. The relays that lead to it fall silent too. */
    public VanishedNode(ClusterNode node, List<Link> links) throws IOException {
        this.node = node;
        this.links = links;
        node.kill();
        ports.add(new SilentPort(node.address().port()));
        ports.add(new SilentPort(ServerAddress.parse(node.raftAddress()).port()));
        for (Link link : links) {
            link.close();
            ports.add(new SilentPort(link.port()));
        }
    }

    /** Starts the node again, without waiting for it. */
    public void bringBack() throws IOException {
        close();
        for (Link link : links) {
            link.listen();
        }
        node.start();
    }

    @Override
    public void close() throws IOException {
        for (SilentPort port : ports) {
            port.close();
        }
    }
}
