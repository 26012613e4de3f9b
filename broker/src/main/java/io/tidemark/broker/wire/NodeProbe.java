package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Connects to one address of a listed server as a broker does, and makes two reads. It changes nothing. Used by one thread. */
public final class NodeProbe {
    /** A JVM's first TLS handshake can take seconds on a busy host. */
    private static final int TIMEOUT_MILLIS_MIN = 5_000;

    /** As in {@code tidemarkServers}. */
    public final String server;

    private final NodeSocket socket;
    private final CompletableFuture<NodeDescription> result;
    private final long endNanos;

    // Written by the socket's thread.
    private volatile int addresses = 1;
    private volatile String address = "";

    private @Nullable NodeDescription node;
    private @Nullable Diagnosis failure;
    private String details = "";

    private NodeProbe(PluginSettings settings, String brokerName, InetSocketAddress server, int index) {
        this.server = NodeSocket.name(server);
        socket = new NodeSocket(settings, server, index, null);
        endNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(Math.max(TIMEOUT_MILLIS_MIN, settings.requestTimeoutMillis));
        result = socket.submit(() -> ask(brokerName, index));
    }

    /** Probes every address of every server, and returns the ended probes in the order of the servers. */
    public static List<NodeProbe> all(PluginSettings settings, String brokerName) throws InterruptedException {
        List<NodeProbe> first = new ArrayList<>();
        settings.servers.forEach(server -> first.add(new NodeProbe(settings, brokerName, server, 0)));
        for (NodeProbe probe : first) {
            probe.await();
        }
        List<NodeProbe> all = new ArrayList<>();
        for (int i = 0; i < first.size(); i++) {
            all.add(first.get(i));
            for (int index = 1; index < first.get(i).addresses; index++) {
                all.add(new NodeProbe(settings, brokerName, settings.servers.get(i), index));
            }
        }
        for (NodeProbe probe : all) {
            if (!first.contains(probe)) {
                probe.await();
            }
        }
        return all;
    }

    private NodeDescription ask(String brokerName, int index) throws IOException {
        InetAddress[] resolved = socket.resolve();
        addresses = Math.min(resolved.length, Survey.ADDRESSES_PER_NAME_MAX);
        address = resolved[index % resolved.length].getHostAddress();
        NodeDescription found = NodeDescription.decode(socket.call(NodeDescription.request(brokerName)), server);
        if (!found.hasLeader) {
            throw new RejectedException("UNAVAILABLE", server + ": the node has no leader");
        }
        socket.call(ClusterConnection.request(ClusterConnection.DESCRIBE_CLAIM, brokerName));
        return found;
    }

    private void await() throws InterruptedException {
        try {
            node = result.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            failure = Diagnosis.of(cause);
            details = String.valueOf(cause.getMessage());
        } catch (TimeoutException e) {
            failure = address.isEmpty()
                    ? Diagnosis.UNKNOWN_NAME
                    : socket.isReached() ? Diagnosis.UNRESPONSIVE : Diagnosis.SILENT;
            details = address.isEmpty() ? "the name lookup timed out" : "timed out";
        } finally {
            socket.close();
        }
    }

    /** Returns the server, with the IP address if its name has several. */
    public String name() {
        return addresses > 1 ? server + " at " + address : server;
    }

    /** Returns null if the node serves this broker. */
    public @Nullable Diagnosis failure() {
        return failure;
    }

    /** Returns the failure's own message, or "". */
    public String details() {
        return details;
    }

    /** Returns "" after a failure. */
    public String nodeId() {
        return node == null ? "" : node.name;
    }

    /** Returns "" after a failure. */
    public String clusterId() {
        return node == null ? "" : node.clusterId;
    }

    /** Returns whether the node's cluster has other nodes. */
    public boolean hasPeers() {
        return node != null && node.hasPeers;
    }
}
