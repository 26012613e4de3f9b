package io.tidemark.scenarios.cost;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Reads the CPU time of another process. */
final class CpuTime {

    private CpuTime() {}

    static Duration ofProcess(long pid) throws IOException {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new IOException("process " + pid + " has exited, or its CPU time is unknown"));
    }

    /** Returns the sum over the plug-in's live threads. Needs Linux. */
    static Duration ofPluginThreads(long pid) throws IOException {
        return ofThreads(pid, "tidemark-");
    }

    /** @param prefix of the threads' names, of which Linux keeps 15 characters */
    static Duration ofThreads(long pid, String prefix) throws IOException {
        return Duration.ofNanos(sum(pid, prefix, 0));
    }

    /** Returns how often the plug-in's live threads have been given a CPU. */
    static long pluginWakeUps(long pid) throws IOException {
        return sum(pid, "tidemark-", 2);
    }

    /** Adds up a field of the threads' schedstat. */
    private static long sum(long pid, String prefix, int field) throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                sum += readIfNamed(thread, prefix, field);
            }
        }
        return sum;
    }

    private static long readIfNamed(Path thread, String prefix, int field) throws IOException {
        try {
            if (!Files.readString(thread.resolve("comm")).startsWith(prefix)) {
                return 0;
            }
            String statistics = Files.readString(thread.resolve("schedstat"));
            return Long.parseLong(statistics.strip().split(" ", -1)[field]);
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return 0; // The thread ended after the directory was listed.
        }
    }
}
