package io.tidemark.failover.fault;

import io.tidemark.client.OffsetAnswer;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One acknowledged commit to a position that is never committed again. The round's clients overwrite their positions all
 * the time, so they could hide the loss of the last commit before a fault.
 */
record Witness(Position position) {

    /** Commits through the node until it acknowledges. Each attempt uses a new position, so a late one changes nothing. */
    static Witness commit(Round round, ClusterNode node) {
        String group = "group-" + Long.toHexString(round.random().nextLong());
        long offset = 1L + round.random().nextInt(1_000);
        AtomicInteger attempts = new AtomicInteger();
        return Patiently.untilResponse(node, connection -> {
            Position position = new Position(PositionKey.of("", "witness", group, attempts.getAndIncrement()), offset);
            long unused = connection.commit(position);
            return new Witness(position);
        });
    }

    /** Commits a higher offset to the same position. */
    Witness advance(ClusterNode node) {
        Position next = new Position(key(), position.offset() + 1);
        Patiently.untilResponse(node, connection -> connection.commit(next));
        return new Witness(next);
    }

    PositionKey key() {
        return position.key();
    }

    /** Requires that a linearizable read through each of the nodes returns the offset. */
    void requireReadThrough(Round round, List<ClusterNode> nodes) {
        for (ClusterNode node : nodes) {
            OffsetAnswer read =
                    Patiently.untilResponse(node, connection -> connection.query(key(), Consistency.LINEARIZABLE));
            round.require(
                    read.offset().equals(Optional.of(position.offset())),
                    "%s returned %s, expected the acknowledged %s".formatted(node, read, position));
        }
    }

    /** Whether this is a successful response to a query, with the offset. */
    boolean isIn(RemotingCommand response) {
        return response.code() == ResponseCode.SUCCESS
                && Long.toString(position.offset()).equals(response.extFields().get("offset"));
    }
}
