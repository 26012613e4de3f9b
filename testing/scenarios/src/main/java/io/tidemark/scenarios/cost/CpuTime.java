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
        long nanos = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                nanos += nanosIfOfPlugin(thread);
            }
        }
        return Duration.ofNanos(nanos);
    }

    private static long nanosIfOfPlugin(Path thread) throws IOException {
        try {
            if (!Files.readString(thread.resolve("comm")).startsWith("tidemark-")) {
                return 0;
            }
            String statistics = Files.readString(thread.resolve("schedstat"));
            return Long.parseLong(statistics.strip().split(" ", -1)[0]);
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return 0; // The thread ended after the directory was listed.
        }
    }
}
