package io.tidemark.bench.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;

/** Polls the nodes' metrics and keeps their extremes. Not thread-safe. */
final class NodeMetrics {

    private static final int TIMEOUT_MILLIS = 30_000;

    private final List<ClusterNode> nodes;
    private final DoubleSummaryStatistics terms = new DoubleSummaryStatistics();
    private double heapBytes;
    private double snapshotSeconds;
    private double snapshotBytes;

    NodeMetrics(List<ClusterNode> nodes) {
        this.nodes = nodes;
    }

    void poll() throws IOException {
        double term = 0;
        for (ClusterNode node : nodes) {
            List<String> lines = scrape(node);
            term = Math.max(term, sum(lines, "tidemark_term"));
            heapBytes = Math.max(heapBytes, sum(lines, "jvm_memory_used_bytes\\{.*area=\"heap\".*"));
            snapshotSeconds = Math.max(snapshotSeconds, sum(lines, "tidemark_snapshot_duration_seconds"));
            snapshotBytes = Math.max(snapshotBytes, sum(lines, "tidemark_snapshot_size_bytes"));
        }
        terms.accept(term);
    }

    /** Returns how many Raft terms began between the first poll and the last. */
    long leaderChanges() {
        return (long) (terms.getMax() - terms.getMin());
    }

    double heapBytes() {
        return heapBytes;
    }

    double snapshotSeconds() {
        return snapshotSeconds;
    }

    double snapshotBytes() {
        return snapshotBytes;
    }

    static long changedPositions(ClusterNode node) throws IOException {
        return (long) sum(scrape(node), "tidemark_changed_positions_total");
    }

    private static List<String> scrape(ClusterNode node) throws IOException {
        URLConnection connection =
                URI.create("http://" + node.httpAddress() + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new IOException("cannot read the metrics of " + node + ": " + e, e);
        }
    }

    private static double sum(List<String> lines, String series) throws IOException {
        Pattern sample = Pattern.compile(series + "(\\{.*})? \\S+");
        String name = series.replaceFirst("\\W.*", "");
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .filter(sample.asMatchPredicate())
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum)
                .orElseThrow(() -> new IOException("the node has no metric " + series));
    }
}
