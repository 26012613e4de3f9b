package io.tidemark.scenarios.rocketmq;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Stream;

/** A Java whose programs see a shifted wall clock, through libfaketime. The monotonic clock stays real. */
public final class ShiftedClock {

    private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

    private final Path home;
    private final Path library;

    /**
     * Creates a Java home whose {@code bin/java} runs this process's Java, at first with the true time.
     *
     * @throws MissingToolException if libfaketime is not installed
     */
    public ShiftedClock(Path home) throws IOException {
        this.home = home;
        this.library = findLibrary();
        Files.createDirectories(home.resolve("bin"));
        shift(Duration.ZERO);
    }

    public JavaRuntime java() {
        return new JavaRuntime(home, JavaRuntime.current().major());
    }

    /** Sets how far the clock of programs that start from now on is ahead of the true time. */
    public void shift(Duration ahead) throws IOException {
        // With FAKETIME_FORCE_MONOTONIC_FIX, the JVM's timed waits end at once and spin.
        String environment = ahead.isZero()
                ? ""
                : "export LD_PRELOAD=%s FAKETIME=%+d DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1"
                        .formatted(quoted(library), ahead.toSeconds());
        Path script = home.resolve("bin/java");
        Path java = JavaRuntime.current().home().resolve("bin/java");
        Files.writeString(script, "#!/bin/sh\n" + environment + "\nexec " + quoted(java) + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }

    /** Debian keeps the library below the directory of the machine's architecture. */
    private static Path findLibrary() throws IOException {
        Path libraries = Path.of("/usr/lib");
        try (Stream<Path> directories = Files.list(libraries)) {
            return Stream.concat(directories, Stream.of(libraries))
                    .map(directory -> directory.resolve(LIBRARY))
                    .filter(Files::isReadable)
                    .findFirst()
                    .orElseThrow(() -> new MissingToolException("needs libfaketime; install the package faketime"));
        }
    }
}
