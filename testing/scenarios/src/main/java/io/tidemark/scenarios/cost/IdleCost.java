package io.tidemark.scenarios.cost;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** What a broker spends on keeping its offsets while it has no traffic. Needs Linux. */
record IdleCost(double cpuMillisPerSecond, double pluginMillisPerSecond, double writtenBytesPerSecond) {

    /** Observes a process for a period. */
    static IdleCost measure(long pid, Duration period) throws IOException, InterruptedException {
        Duration cpu = CpuTime.ofProcess(pid);
        Duration plugin = CpuTime.ofPluginThreads(pid);
        long written = DiskWrites.ofProcess(pid);
        long start = System.nanoTime();
        Thread.sleep(period.toMillis());
        double seconds = (System.nanoTime() - start) / 1e9;
        return new IdleCost(
                CpuTime.ofProcess(pid).minus(cpu).toMillis() / seconds,
                CpuTime.ofPluginThreads(pid).minus(plugin).toNanos() / 1e6 / seconds,
                (DiskWrites.ofProcess(pid) - written) / seconds);
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "%.0f ms of CPU time per second (%.1f ms in the plug-in's threads), %.2f MB/s written to disk",
                cpuMillisPerSecond,
                pluginMillisPerSecond,
                writtenBytesPerSecond / 1e6);
    }
}
