package io.tidemark.bench.scale;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the nodes of a cluster have used together, and for how many changes.
 *
 * @param writtenBytes the bytes written to disk; 0 unless Linux counts them
 * @param positions the positions that log entries have changed
 */
public record NodeUsage(long cpuNanos, long writtenBytes, long positions) {

    private static final String WRITTEN = "write_bytes: ";

    /** Returns the usage since the nodes started. */
    public static NodeUsage of(List<ClusterNode> nodes) throws IOException {
        long cpuNanos = 0;
        long writtenBytes = 0;
        for (ClusterNode node : nodes) {
            cpuNanos += ProcessHandle.of(node.pid())
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow(() -> new IOException(node + " is not running"))
                    .toNanos();
            Path io = Path.of("/proc", Long.toString(node.pid()), "io");
            for (String line : Files.exists(io) ? Files.readAllLines(io) : List.<String>of()) {
                writtenBytes += line.startsWith(WRITTEN) ? Long.parseLong(line.substring(WRITTEN.length())) : 0;
            }
        }
        return new NodeUsage(cpuNanos, writtenBytes, NodeMetrics.changedPositions(nodes.get(0)));
    }

    public NodeUsage since(NodeUsage earlier) {
        return new NodeUsage(
                cpuNanos - earlier.cpuNanos, writtenBytes - earlier.writtenBytes, positions - earlier.positions);
    }

    public double cpuMicrosPerPosition() {
        return cpuNanos / 1e3 / positions;
    }
}
