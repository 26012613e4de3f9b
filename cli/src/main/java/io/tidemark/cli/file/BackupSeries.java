package io.tidemark.cli.file;

import io.tidemark.core.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A directory that keeps the latest backups, which are named by their time in UTC. */
record BackupSeries(Path directory, int kept) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    Path next() {
        return directory.resolve("offsets-" + TIME.format(Instant.now()) + ".json");
    }

    /** Deletes a cluster's oldest backups, and no other file. The latest one stays even if the clock has gone back. */
    void trim(Path latest, String clusterId, Consumer<String> warnings) throws IOException {
        List<Path> earlier;
        try (Stream<Path> files = Files.list(directory)) {
            earlier = files.filter(file ->
                            !file.equals(latest) && file.toFile().getName().matches("offsets-\\d{8}T\\d{6}Z\\.json"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        List<Path> own = earlier.stream()
                .filter(file -> clusterId.equals(VerifiedFile.verify(file).clusterId()))
                .toList();
        for (Path file : own.stream().skip(kept - 1L).toList()) {
            Files.deleteIfExists(file);
        }
        if (own.size() < earlier.size()) {
            warnings.accept(
                    "Warning: " + directory + " keeps " + Words.count(earlier.size() - own.size(), "file")
                            + " of another cluster, or unreadable. 'tidemark verify' shows which; delete them when you no longer need them.");
        }
    }
}
