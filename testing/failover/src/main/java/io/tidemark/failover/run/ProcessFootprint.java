package io.tidemark.failover.run;

import static org.awaitility.Awaitility.await;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;

/** The nodes' open files, threads and bytes of Raft data before a fault. Whatever a fault adds must be released. */
final class ProcessFootprint {

    /** The log's files may grow in number, and pools by a few threads. */
    private static final int FILES_MORE_MAX = 200;

    private static final int THREADS_MORE_MAX = 50;

    /** At full load a log grows by up to 150 MB until a snapshot lets the node drop it. */
    private static final long RAFT_BYTES_MORE_MAX = 256L << 20;

    private final long files;
    private final long threads;
    private final long raftBytes;

    private ProcessFootprint(long files, long threads, long raftBytes) {
        this.files = files;
        this.threads = threads;
        this.raftBytes = raftBytes;
    }

    /** The largest of all nodes, under load. */
    static ProcessFootprint of(LocalCluster cluster) throws IOException {
        long files = 0;
        long threads = 0;
        long raftBytes = 0;
        for (ClusterNode node : cluster.nodes()) {
            files = Math.max(files, node.openFiles());
            threads = Math.max(threads, node.threads());
            raftBytes = Math.max(raftBytes, node.raftBytes());
        }
        return new ProcessFootprint(files, threads, raftBytes);
    }

    /** Waits until no node is far above the baseline. */
    void awaitAgain(LocalCluster cluster) {
        for (ClusterNode node : cluster.nodes()) {
            await("%s has at most about %d files, %d threads and %d MiB for Raft, as before the fault"
                            .formatted(node, files, threads, raftBytes >> 20))
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> node.openFiles() <= files + FILES_MORE_MAX
                            && node.threads() <= threads + THREADS_MORE_MAX
                            && node.raftBytes() <= raftBytes + RAFT_BYTES_MORE_MAX);
        }
    }
}
