package io.tidemark.scenarios.soak;

import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a running JVM occupies. Needs Linux. */
record Footprint(long heapBytes, long residentBytes, long threads, long openFiles, long diskBytes) {

    /** Only every fourth full collection of the serial collector leaves no dead space, which a histogram counts. */
    private static final int COLLECTIONS = 4;

    /** Makes the JVM collect its garbage first. */
    static Footprint of(long pid, Path data) throws IOException {
        long heapBytes = liveBytes(pid);
        String status = Files.readString(Path.of("/proc/" + pid + "/status"));
        // du fails if a file goes meanwhile, but still prints the sum.
        String usage = EndedProgram.of(List.of("du", "-sk", data.toString())).said();
        try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return new Footprint(
                    heapBytes,
                    number(status, "VmRSS:") << 10,
                    number(status, "Threads:"),
                    files.count(),
                    number(usage, "") << 10);
        }
    }

    private static long liveBytes(long pid) throws IOException {
        String jcmd = JavaRuntime.current().home().resolve("bin/jcmd").toString();
        long least = Long.MAX_VALUE;
        for (int collection = 0; collection < COLLECTIONS; collection++) {
            String histogram = EndedProgram.of(List.of(jcmd, Long.toString(pid), "GC.class_histogram"))
                    .requireSuccess();
            least = Math.min(least, number(histogram, "Total +\\d+"));
        }
        return least;
    }

    private static long number(String text, String label) {
        return Pattern.compile("(?m)^" + label + "\\s*(\\d+)")
                .matcher(text)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .findFirst()
                .orElseThrow();
    }

    /** Leaves out the disk and the resident memory, which grow with the history and with a broker's mapped log. */
    boolean isAbout(Footprint earlier) {
        return heapBytes <= 1.2 * earlier.heapBytes
                && threads <= earlier.threads + 10
                && openFiles <= earlier.openFiles + 20;
    }

    String inWords() {
        return String.format(
                Locale.ROOT,
                "heap %.1f MB, resident %.0f MB, %d threads, %d open files, disk %.1f MB",
                heapBytes / 1e6,
                residentBytes / 1e6,
                threads,
                openFiles,
                diskBytes / 1e6);
    }
}
