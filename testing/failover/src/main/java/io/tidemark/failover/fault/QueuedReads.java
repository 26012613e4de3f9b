package io.tidemark.failover.fault;

import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads that wait in the socket of a paused node, for positions that were changed or created during the pause. The node
 * must respond with the new offsets or with an error, never with its old table.
 */
final class QueuedReads implements AutoCloseable {

    private static final int READS_PER_POSITION = 50;

    private final Round round;
    private final ClusterNode node;
    private final Witness old;
    private final RawClient client;
    private final WireRequests requests = new WireRequests();

    /** The expected result of each read, by opaque. */
    private final Map<Integer, Witness> expected = new HashMap<>();

    /** Commits a position and connects to the node, which is not paused yet. */
    QueuedReads(Round round, ClusterNode node) throws IOException {
        this.round = round;
        this.node = node;
        this.old = Witness.commit(round, node);
        old.requireReadThrough(round, List.of(node));
        this.client = WireRequests.connect(node);
    }

    /** Commits through the other nodes and sends the reads. The node must be paused. */
    void send() throws IOException {
        List<ClusterNode> others = round.cluster().others(node);
        for (Witness witness : List.of(old.advance(others.get(0)), Witness.commit(round, others.get(1)))) {
            witness.requireReadThrough(round, others);
            for (int i = 0; i < READS_PER_POSITION; i++) {
                RemotingCommand query = requests.query(witness.key());
                expected.put(query.opaque(), witness);
                client.send(query);
            }
        }
    }

    /** Checks the responses of the resumed node, and that it serves the new offsets again. */
    void requireNothingStale() throws IOException, MalformedFrameException {
        for (int i = 0; i < expected.size(); i++) {
            RemotingCommand response = client.receive();
            Witness witness = Objects.requireNonNull(expected.get(response.opaque()), "response to no request");
            if (response.code() != ResponseCode.SERVICE_NOT_AVAILABLE && !witness.isIn(response)) {
                round.require(
                        false,
                        "VIOLATION: %s returned %s after its pause, expected %s or an error"
                                .formatted(node, response, witness.position()));
                return;
            }
        }
        expected.values().stream().distinct().forEach(witness -> witness.requireReadThrough(round, List.of(node)));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
