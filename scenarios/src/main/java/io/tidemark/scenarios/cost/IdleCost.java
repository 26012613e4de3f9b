package io.tidemark.scenarios.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** What a broker spends on keeping its offsets while it has no traffic. Needs Linux. */
record IdleCost(double cpuMillisPerSecond, double pluginMillisPerSecond, double writtenBytesPerSecond) {

    private static final String WRITTEN_BYTES = "write_bytes: ";

    /** Observes a process for a period. */
    static IdleCost measure(long pid, Duration period) throws IOException, InterruptedException {
        Duration cpu = CpuTime.ofProcess(pid);
        Duration plugin = CpuTime.ofPluginThreads(pid);
        long written = writtenBytes(pid);
        long start = System.nanoTime();
        Thread.sleep(period.toMillis());
        double seconds = (System.nanoTime() - start) / 1e9;
        return new IdleCost(
                CpuTime.ofProcess(pid).minus(cpu).toMillis() / seconds,
                CpuTime.ofPluginThreads(pid).minus(plugin).toNanos() / 1e6 / seconds,
                (writtenBytes(pid) - written) / seconds);
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "%.0f ms of CPU time per second (%.1f ms in the plug-in's threads), %.2f MB/s written to disk",
                cpuMillisPerSecond,
                pluginMillisPerSecond,
                writtenBytesPerSecond / 1e6);
    }

    private static long writtenBytes(long pid) throws IOException {
        Path file = Path.of("/proc/" + pid + "/io");
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(WRITTEN_BYTES))
                .mapToLong(line -> Long.parseLong(line.substring(WRITTEN_BYTES.length())))
                .findAny()
                .orElseThrow(() -> new IOException(file + " has no line " + WRITTEN_BYTES));
    }
}
