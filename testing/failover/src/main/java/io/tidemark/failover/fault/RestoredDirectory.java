package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * F20b: an old copy of a node's whole data directory is restored. The node cannot detect that the copy is old, so it
 * rejoins and catches up. It has forgotten the entries that it acknowledged since the copy was made, but nothing is
 * lost while the other nodes keep their data (docs/reference/consistency.md).
 */
final class RestoredDirectory implements Fault {

    private static final Pattern LOG_END = Pattern.compile("verified the log: .* last=Place\\[index=(\\d+)");

    @Override
    public String id() {
        return "F20b";
    }

    @Override
    public String title() {
        return "data directory restored from an old copy";
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().nodes());
        Path copy = node.directory().resolve("copy");
        node.kill();
        ClusterNode.copyTree(node.data(), copy);
        try {
            node.start();
            long restarted = round.cluster().awaitAllFollow().awaitStatus().applied();
            // Under heavy load, the node can follow for seconds before it has its leader's snapshot.
            await(node + " has passed its copy")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> node.awaitStatus().applied() > restarted);
            round.goOn(round.hold());
            long lost = node.awaitStatus().applied();
            round.faultBegins();
            node.kill();
            node.wipe();
            ClusterNode.copyTree(copy, node.data());
            node.start();
            round.cluster().awaitAllFollow();
            round.prove("%s had applied index %d, and restarted with a log up to %d"
                    .formatted(node, lost, logEnd(node, lost)));
        } finally {
            ClusterNode.deleteTree(copy);
        }
    }

    /** Returns the log end that the node reported at its start. It must be below {@code before}. */
    private static long logEnd(ClusterNode node, long before) {
        Matcher told = LOG_END.matcher(node.output());
        if (!told.find() || Long.parseLong(told.group(1)) >= before) {
            throw new IllegalStateException(node + " did not start with a log that ends before " + before);
        }
        return Long.parseLong(told.group(1));
    }
}
