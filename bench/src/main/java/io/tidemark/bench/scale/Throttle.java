package io.tidemark.bench.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Limits the nodes' CPU time as a container's quota does: it stops their processes for a part of each period. */
final class Throttle {

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    /** One shell sends all signals, because starting a process takes too long. It continues the nodes even if this JVM dies. */
    private static final String SCRIPT =
            "trap '' INT; while read -r s; do kill -s $s \"$@\"; done; kill -s CONT \"$@\"";

    private Throttle() {}

    /** Throttles the nodes between two nanoTime values. */
    static void run(List<ClusterNode> nodes, int runningPercent, long from, long to)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "throttle"));
        nodes.forEach(node -> command.add(Long.toString(node.pid())));
        Process shell = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedWriter signals = shell.outputWriter(UTF_8)) {
            for (long period = from; period - to < 0; period += PERIOD_NANOS) {
                NANOSECONDS.sleep(period + PERIOD_NANOS * runningPercent / 100 - System.nanoTime());
                signals.append("STOP\n").flush();
                NANOSECONDS.sleep(period + PERIOD_NANOS - System.nanoTime());
                signals.append("CONT\n").flush();
            }
        }
        if (shell.waitFor() != 0) {
            throw new IOException("a node exited while it was throttled");
        }
    }
}
