package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.ForgedOffsets;
import java.nio.file.Path;
import java.util.List;

/**
 * F20: a node restarts with a consumerOffset.json from another point than its log. A published file is only a copy, and is
 * ignored. One in the Raft snapshot keeps the node from starting.
 */
final class SwappedOffsets implements Fault {

    private static final long AHEAD = 1_000_000;

    /** Which file is swapped, and from which point the new file is. */
    private enum Swap {
        PUBLISHED_FOR_AN_OLDER,
        PUBLISHED_FOR_A_NEWER,
        SNAPSHOT_FOR_AN_OLDER,
        SNAPSHOT_FOR_A_NEWER;

        boolean isPublished() {
            return this == PUBLISHED_FOR_AN_OLDER || this == PUBLISHED_FOR_A_NEWER;
        }

        Path file(ClusterNode node) {
            return isPublished() ? node.consumerOffsets() : node.raftSnapshot();
        }

        long index(long present) {
            return this == PUBLISHED_FOR_AN_OLDER || this == SNAPSHOT_FOR_AN_OLDER ? present - 1 : present + AHEAD;
        }
    }

    @Override
    public String id() {
        return "F20";
    }

    @Override
    public String title() {
        return "consumerOffset.json from a different log index";
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().nodes());
        Swap swap = round.anyOf(List.of(Swap.values()));
        node.awaitPublished();
        await(node + " has a Raft snapshot").atMost(ClusterNode.PATIENCE).until(() -> node.raftSnapshotIndex() > 1);
        round.faultBegins();
        node.kill();
        Path file = swap.file(node);
        long present = ForgedOffsets.index(file);
        ForgedOffsets.forge(file, swap.index(present));
        round.prove("%s: %s of %s was at index %d and is now at %d"
                .formatted(swap, file.getFileName(), node, present, ForgedOffsets.index(file)));
        if (swap.isPublished()) {
            node.start();
            round.cluster().awaitAllFollow();
            UnstartableVoter.requireNothingForged(round, node);
        } else {
            UnstartableVoter voter = new UnstartableVoter(round, node);
            voter.requireCorrupt(file);
            voter.bringBack();
        }
    }
}
