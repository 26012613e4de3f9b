package io.tidemark.testkit.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Moves the clock of a running node forward and back with libfaketime. Only the wall clock jumps; the monotonic clock is
 * unaffected, as when a real clock is set.
 */
public final class SteeredClock implements Closeable {

    /** How long libfaketime caches the offset, because reading it is slow. It rereads after more whole seconds than this. */
    private static final Duration LOOKS_AFTER = Duration.ofSeconds(1);

    /** How long the node may still use the old time. */
    public static final Duration NOTICED_WITHIN = LOOKS_AFTER.plusSeconds(1);

    private static final String LIBRARY = "libfaketimeMT.so.1";

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /** libfaketime creates both files for each process, and deletes them only at a clean exit. */
    private static final Pattern LEFT_BEHIND = Pattern.compile("(?:faketime_shm|sem\\.faketime_sem)_(\\d+)");

    private final Path file;

    /** Makes the node use this clock from its next start on. The clock is correct until the first jump. */
    public SteeredClock(ClusterNode node) {
        this.file = node.directory().resolve("clock");
        jumpTo(Duration.ZERO);
        node.environment("LD_PRELOAD", library().orElseThrow().toString());
        node.environment("FAKETIME_TIMESTAMP_FILE", file.toAbsolutePath().toString());
        // libfaketime also shifts the times of the jars, so each jump would make a start build another cache entry.
        node.environment("TIDEMARK_CACHE_DIR", "off");
        node.environment("FAKETIME_CACHE_DURATION", Long.toString(LOOKS_AFTER.toSeconds()));
        node.environment("DONT_FAKE_MONOTONIC", "1");
        // This workaround for old C libraries makes the JVM's timed waits end early and restart constantly.
        node.environment("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        node.environment("NO_FAKE_STAT", "1");
    }

    /** Whether this machine has libfaketime. */
    public static boolean isAvailable() {
        return library().isPresent();
    }

    /** Deletes the files that killed processes have left. Call after the node has exited. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.list(SHARED_MEMORY)) {
            for (Path file : files.toList()) {
                Matcher name = LEFT_BEHIND.matcher(file.getFileName().toString());
                if (name.matches() && !Files.exists(Path.of("/proc", name.group(1)))) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Sets the clock's offset from the true time. */
    public void jumpTo(Duration ahead) {
        try {
            Files.createDirectories(file.getParent());
            // Replace the file atomically, because a partial number would be another time.
            Path next = file.resolveSibling("clock.next");
            Files.writeString(next, "%+d".formatted(ahead.toSeconds()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the timestamp of the last line in a node's log. */
    public static Optional<Instant> lastTime(String log) {
        List<String> lines = log.lines().toList();
        for (int i = lines.size() - 1; i >= 0; i--) {
            Optional<Instant> time = time(lines.get(i));
            if (time.isPresent()) {
                return time;
            }
        }
        return Optional.empty();
    }

    private static Optional<Instant> time(String line) {
        int space = line.indexOf(' ');
        if (space < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(OffsetDateTime.parse(line.substring(0, space))
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty(); // a line of a stack trace, or of the script's
        }
    }

    /** Debian keeps the library in the directory of the machine's architecture. */
    private static Optional<Path> library() {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return Stream.concat(folders, Stream.of(Path.of("/usr/lib")))
                    .map(folder -> folder.resolve("faketime").resolve(LIBRARY))
                    .filter(Files::isReadable)
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
