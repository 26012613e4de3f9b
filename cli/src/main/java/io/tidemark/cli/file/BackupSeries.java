package io.tidemark.cli.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A directory that keeps the latest backups, which are named by their time in UTC. */
record BackupSeries(Path directory, int kept) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    Path next() {
        return directory.resolve("offsets-" + TIME.format(Instant.now()) + ".json");
    }

    /** Deletes the oldest backups. The latest one stays even if the clock has gone back. */
    void trim(Path latest) throws IOException {
        List<Path> old;
        try (Stream<Path> files = Files.list(directory)) {
            old = files.filter(file ->
                            !file.equals(latest) && file.toFile().getName().matches("offsets-\\d{8}T\\d{6}Z\\.json"))
                    .sorted(Comparator.reverseOrder())
                    .skip(kept - 1L)
                    .toList();
        }
        for (Path file : old) {
            Files.deleteIfExists(file);
        }
    }
}
