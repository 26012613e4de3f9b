package io.tidemark.failover.fault;

import io.tidemark.client.OffsetAnswer;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.ForgedOffsets;
import io.tidemark.testkit.cluster.ReplaceCommand;
import java.io.IOException;
import java.nio.file.Path;

/** A voter that must not start with its current data, from its failed start until it votes again. */
final class UnstartableVoter {

    /** The commits that the other nodes must acknowledge while it is down. */
    private static final int COMMITS_WITHOUT = 50;

    private final Round round;
    private final ClusterNode node;

    /** @param node a dead node with lost or corrupt data */
    UnstartableVoter(Round round, ClusterNode node) {
        this.round = round;
        this.node = node;
    }

    /** Starts it, and requires that it ends as wiped, without having served anything. */
    void requireWiped() {
        requireFailedStart(5, "node was wiped: nodeId=" + node, "member replace " + node);
    }

    /** Starts it, and requires that it ends because of this file, without having served anything. */
    void requireCorrupt(Path file) {
        requireFailedStart(4, file.toString(), "member replace");
    }

    /** @param code as {@code scripts/server} documents it */
    private void requireFailedStart(int code, String... told) {
        node.start();
        int tried = requireThatItServesNothing();
        int ended = node.awaitExit();
        round.require(ended == code, "%s exited with code %d, expected %d".formatted(node, ended, code));
        for (String expected : told) {
            round.require(node.output().contains(expected), node + " did not print: " + expected);
        }
        round.prove("%s exited with code %d, after rejecting %d stale reads".formatted(node, ended, tried));
        round.load().awaitAcknowledged(COMMITS_WITHOUT);
    }

    /** Replaces the node under load, and requires that every node counts it among the voters. */
    void bringBack() throws TidemarkException, IOException, InterruptedException {
        new ReplaceCommand(Machine.tree(), round.cluster(), node).run();
        round.cluster().awaitAllFollow();
        round.prove("%s was replaced under its own name through %s"
                .formatted(node, round.cluster().awaitLeader()));
        round.cluster().awaitVoter(node);
        for (ClusterNode other : round.cluster().nodes()) {
            requireNothingForged(round, other);
        }
    }

    /** Returns the number of stale reads that failed before the node exited. */
    private int requireThatItServesNothing() {
        int tried = 0;
        long deadline = System.nanoTime() + ClusterNode.PATIENCE.toNanos();
        while (node.isRunning()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(node + " neither serves nor exits");
            }
            try (TidemarkConnection connection = node.connect()) {
                OffsetAnswer response = connection.query(ForgedOffsets.POSITION, Consistency.STALE);
                throw new IllegalStateException(node + " should have refused to start, but responded " + response);
            } catch (TidemarkException e) {
                tried++;
            }
        }
        return tried;
    }

    /** Requires that this node does not serve the forged position. */
    static void requireNothingForged(Round round, ClusterNode node) throws TidemarkException {
        try (TidemarkConnection connection = node.connect()) {
            OffsetAnswer response = connection.query(ForgedOffsets.POSITION, Consistency.STALE);
            round.require(
                    response.offset().isEmpty(),
                    "%s serves an offset that was never committed: %s".formatted(node, response));
        }
    }
}
