package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Asks every address of every listed server at once for its cluster and the broker's claim. A node that fails has no vote;
 * a call that needs that node reports its failure. Used once. Thread-safe.
 */
final class Survey {
    /** How long the other nodes may take after the first has responded. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static final int ADDRESSES_PER_NAME_MAX = 16;

    private final PluginSettings settings;
    private final String brokerName;
    private final Predicate<String> isOwnAddress;

    // Guarded by this.
    private final List<NodeSocket> sockets = new ArrayList<>();
    private final Map<NodeSocket, Vote> votes = new LinkedHashMap<>();
    private int pending;
    private long endNanos;
    private boolean ended;

    Survey(PluginSettings settings, String brokerName, Predicate<String> isOwnAddress) {
        this.settings = settings;
        this.brokerName = brokerName;
        this.isOwnAddress = isOwnAddress;
    }

    synchronized List<Vote> run() throws InterruptedException {
        endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.requestTimeoutMillis);
        try {
            settings.servers.forEach(server -> start(server, 0));
            while (pending > 0 && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
            return new ArrayList<>(votes.values());
        } finally {
            ended = true;
            sockets.forEach(NodeSocket::close);
        }
    }

    private synchronized void start(InetSocketAddress server, int address) {
        if (!ended) {
            NodeSocket socket = new NodeSocket(settings, server, address, null);
            sockets.add(socket);
            pending++;
            CompletableFuture<?> unused =
                    socket.submit(() -> ask(socket, server, address)).whenComplete((node, failure) -> finished());
        }
    }

    /** Runs on the socket's thread. */
    private NodeDescription ask(NodeSocket socket, InetSocketAddress server, int address) throws IOException {
        if (address + 1 < Math.min(socket.resolve().length, ADDRESSES_PER_NAME_MAX)) {
            start(server, address + 1);
        }
        NodeDescription node = NodeDescription.decode(socket.call(NodeDescription.request(brokerName)), socket.name());
        record(socket, node, false);
        if (node.hasLeader) {
            Response claim = socket.call(ClusterConnection.request(ClusterConnection.DESCRIBE_CLAIM, brokerName));
            record(socket, node, claim.number("token") != 0 && isOwnAddress.test(claim.text("owner")));
        }
        return node;
    }

    private synchronized void record(NodeSocket socket, NodeDescription node, boolean hasOwnClaim) {
        if (votes.isEmpty()) {
            endNanos = System.nanoTime() + GRACE_NANOS;
            notifyAll();
        }
        votes.put(socket, new Vote(socket.name(), node, hasOwnClaim));
    }

    private synchronized void finished() {
        pending--;
        notifyAll();
    }
}
