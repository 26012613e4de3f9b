package io.tidemark.bench.micro;

import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Benchmarks keep their files in the tree, because the system's temporary directory may be in memory, where fsync is free.
 */
final class BenchmarkDirectory {

    private BenchmarkDirectory() {}

    /** Creates a directory with this name. The caller deletes it. */
    static Path make(String name) throws IOException {
        Path parent = Machine.tree().resolve("bench").resolve("target");
        return Files.createTempDirectory(Files.createDirectories(parent), name);
    }
}
