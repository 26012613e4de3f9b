package io.tidemark.cli.file;

import io.tidemark.core.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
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
        List<Path> own = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Path file : earlier) {
            VerifiedFile verified = VerifiedFile.verify(file);
            if (clusterId.equals(verified.clusterId())) {
                own.add(file);
            } else {
                others.add(file.getFileName() + " (" + whyKept(verified) + ")");
            }
        }
        for (Path file : own.stream().skip(kept - 1L).toList()) {
            Files.deleteIfExists(file);
        }
        if (!others.isEmpty()) {
            warnings.accept("Warning: " + directory + " keeps " + Words.count(others.size(), "file")
                    + " that --keep does not count: " + Words.some(others)
                    + ". Delete such a file when you no longer need it.");
        }
    }

    /** The warning gives the cause, because another user's 'tidemark verify' may find nothing wrong with the file. */
    private static String whyKept(VerifiedFile file) {
        if (file.problem() != null) {
            return file.problem();
        }
        return file.clusterId() == null ? "written by RocketMQ" : "of the cluster " + file.clusterId();
    }
}
