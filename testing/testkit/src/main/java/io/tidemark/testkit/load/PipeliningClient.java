package io.tidemark.testkit.load;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits to a position of its own and reads it at once on the same connection, without waiting for the commit's response. That
 * puts read-your-writes to the test. Its failures are in the history, and not among the {@link ClientError}s. One thread owns it.
 */
final class PipeliningClient implements AutoCloseable {

    static final String NAME = "pipelining";

    /** As long as the other clients wait for a connection or a response. */
    private static final int TIMEOUT_MILLIS = 5_000;

    /** It moves to another node, without a failure, once in this many steps. */
    private static final int LEAVES_ONE_IN = 20;

    private final PositionKey key;
    private final Supplier<List<ClusterNode>> nodes;
    private final Observations observations;
    private final Random random;
    private final WireRequests requests = new WireRequests();

    private long offset;
    private @Nullable Link link;

    private record Link(String node, RawClient client) {}

    PipeliningClient(PositionKey key, Supplier<List<ClusterNode>> nodes, Observations observations, Random random) {
        this.key = key;
        this.nodes = nodes;
        this.observations = observations;
        this.random = random;
    }

    /**
     * Sends one commit and one read, and records their results. After a failure the next step goes to a random node.
     *
     * @param roams whether it may also leave a node that serves
     */
    void commitAndRead(boolean roams) {
        try {
            if (link == null) {
                link = connect();
            }
            if (!exchange(link) || (roams && random.nextInt(LEAVES_ONE_IN) == 0)) {
                close();
            }
        } catch (IOException e) {
            // The node is down or cut off. What was sent to it is in the history.
            close();
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("a node sent a malformed frame", e);
        }
    }

    /** Returns whether the read was served. */
    private boolean exchange(Link to) throws IOException, MalformedFrameException {
        Position position = new Position(key, ++offset);
        RemotingCommand commit = requests.commit(position);
        boolean served = false;
        try (Observations.Pipelined operations = observations.pipeline(NAME, to.node(), position)) {
            to.client().send(commit);
            to.client().send(requests.query(key));
            for (int responses = 0; responses < 2; responses++) {
                RemotingCommand response = to.client().receive();
                if (response.opaque() == commit.opaque()) {
                    recordCommit(response, operations);
                } else {
                    served = recordRead(response, operations);
                }
            }
        }
        return served;
    }

    private static void recordCommit(RemotingCommand response, Observations.Pipelined operations) {
        AnswerHeader header = AnswerHeader.from(response.extFields());
        if (header.errorKind() == null) {
            operations.committed(header.revision());
        } else if (header.errorKind() != ErrorKind.OUTCOME_UNKNOWN) {
            operations.commitRejected();
        }
    }

    private static boolean recordRead(RemotingCommand response, Observations.Pipelined operations) {
        AnswerHeader header = AnswerHeader.from(response.extFields());
        if (header.errorKind() == null) {
            operations.read(Optional.of(response.extFields().requireLong(FieldName.OFFSET)), header.revision());
        } else if (header.errorKind() == ErrorKind.NOT_FOUND) {
            operations.read(Optional.empty(), header.revision());
        } else {
            return false;
        }
        return true;
    }

    private Link connect() throws IOException {
        List<ClusterNode> present = nodes.get();
        ClusterNode node = present.get(random.nextInt(present.size()));
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(node.address().host(), node.address().port()), TIMEOUT_MILLIS);
            RawClient client = RawClient.over(socket);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return new Link(node.name(), client);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Closes the connection; the next step opens another one. */
    @Override
    public void close() {
        Link closed = link;
        link = null;
        if (closed != null) {
            try {
                closed.client().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
