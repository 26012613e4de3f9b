package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Filler;
import io.tidemark.testkit.cluster.LocalCluster;
import java.util.List;

/**
 * F26: a node starts with a heap too small for its table. It exits at once, the other nodes are unaffected, and it rejoins
 * with its usual heap.
 */
final class OutOfMemory implements Fault {

    /** As {@code scripts/server} documents it. */
    private static final int OUT_OF_MEMORY = 3;

    /** Some 40 MB of table: more than the largest of the heaps. */
    private static final int POSITIONS = 100_000;

    private static final List<String> HEAPS = List.of("20m", "26m", "32m");

    @Override
    public String id() {
        return "F26";
    }

    @Override
    public String title() {
        return "out of memory on one node";
    }

    @Override
    public void populate(LocalCluster cluster) {
        Filler.inOwnRows(cluster, POSITIONS);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().others(round.cluster().awaitAllFollow()));
        String heap = round.anyOf(HEAPS);
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        node.stop();
        node.heap(heap);
        try {
            node.start();
            int code = node.awaitExit();
            round.prove("%s with a heap of %s exited with code %d".formatted(node, heap, code));
            round.require(
                    code == OUT_OF_MEMORY, "%s exited with code %d, expected %d".formatted(node, code, OUT_OF_MEMORY));
        } finally {
            node.heap("");
        }
        node.start();
        round.cluster().awaitAllFollow();
        round.healed();
        elections.requireNoErrors(0, node);
    }
}
