package io.tidemark.scenarios.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads how many bytes another process has caused to be written to disk. Needs Linux. */
final class DiskWrites {

    private static final String WRITTEN_BYTES = "write_bytes: ";

    private DiskWrites() {}

    static long ofProcess(long pid) throws IOException {
        Path file = Path.of("/proc/" + pid + "/io");
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(WRITTEN_BYTES))
                .mapToLong(line -> Long.parseLong(line.substring(WRITTEN_BYTES.length())))
                .findAny()
                .orElseThrow(() -> new IOException(file + " has no line " + WRITTEN_BYTES));
    }
}
