package io.tidemark.failover.broker;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.RawClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A connection that moves to a random node now and then, and after every error. One thread owns it. */
final class RoamingSocket implements AutoCloseable {

    /** Short, so that clients abandon requests in a paused node, which then receives them late. */
    private static final int TIMEOUT_MILLIS = 1_500;

    private static final int MOVE_ONE_IN = 20;

    private final List<ClusterNode> nodes;
    private final Random random;
    private ClusterNode node;
    private @Nullable RawClient client;
    private int opaque;

    RoamingSocket(List<ClusterNode> nodes, Random random) {
        this.nodes = nodes;
        this.random = random;
        this.node = nodes.get(0);
    }

    /** Prepares the next call; returns false if the chosen node cannot be reached. */
    boolean connect() {
        if (client != null && random.nextInt(MOVE_ONE_IN) != 0) {
            return true;
        }
        close();
        node = nodes.get(random.nextInt(nodes.size()));
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(node.address().host(), node.address().port()), TIMEOUT_MILLIS);
            RawClient connected = RawClient.over(socket);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            client = connected;
            return true;
        } catch (IOException unreachable) {
            close(socket);
            return false;
        }
    }

    /** Returns the name of the node that was chosen last. */
    String node() {
        return node.name();
    }

    /**
     * Sends a request after a successful {@link #connect}, and waits for its response.
     *
     * @throws IOException if the connection ended or timed out, so that the outcome is unknown
     */
    RemotingCommand call(int code, ExtFields fields, byte[] body) throws IOException {
        if (client == null) {
            throw new IllegalStateException("not connected to " + node);
        }
        try {
            return client.call(RemotingCommand.request(
                    code, ++opaque, fields.with(FieldName.VERSION, BuildVersion.CURRENT), body));
        } catch (MalformedFrameException e) {
            throw new IllegalStateException(node + " sent a malformed response to request " + code, e);
        }
    }

    /** Closes the connection; the next one goes to any node. */
    @Override
    public void close() {
        if (client != null) {
            close(client::close);
            client = null;
        }
    }

    private static void close(Closeable connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
