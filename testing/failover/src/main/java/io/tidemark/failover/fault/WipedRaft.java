package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.ForgedOffsets;
import java.nio.file.Files;

/**
 * F19: a node loses its Raft data, and its published consumerOffset.json survives with a position that was never committed.
 * The node never serves anything from that file.
 */
final class WipedRaft implements Fault {

    /** So far ahead that a node that compared indexes would take the file for the newest. */
    private static final long AHEAD = 1_000_000;

    @Override
    public String id() {
        return "F19";
    }

    @Override
    public String title() {
        return "raft directory wiped, consumerOffset.json left";
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode lost = round.anyOf(round.cluster().nodes());
        lost.awaitPublished();
        round.faultBegins();
        lost.kill();
        ClusterNode.deleteTree(lost.data().resolve("raft"));
        ForgedOffsets.forge(lost.consumerOffsets(), ForgedOffsets.index(lost.consumerOffsets()) + AHEAD);
        round.prove("%s has lost its raft directory, and its published table is at index %d"
                .formatted(lost, ForgedOffsets.index(lost.consumerOffsets())));
        UnstartableVoter voter = new UnstartableVoter(round, lost);
        voter.requireWiped();
        round.require(
                Files.exists(lost.consumerOffsets()), "the published table is gone, expected it to be left alone");
        voter.bringBack();
    }
}
