package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.Release;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A built source tree of Tidemark, from which a scenario takes its nodes or its plug-in. */
public record Build(Path tree) {

    private static final String PLUGIN_VARIABLE = "TIDEMARK_PLUGIN_JAR";

    /** Returns the tree that contains these scenarios. */
    public static Build current() {
        return new Build(Machine.tree());
    }

    /**
     * Returns a release that {@code releases.txt} lists.
     *
     * @throws MissingToolException if it has not been built
     */
    public static Build released(String version) {
        Release release = Release.of(version);
        if (!release.isBuilt()) {
            throw new MissingToolException(release.requirement());
        }
        return new Build(release.tree());
    }

    /** Returns the jar that TIDEMARK_PLUGIN_JAR names, or else the current tree's. */
    public static Path pluginUnderTest() throws IOException {
        Optional<Path> named = pathIn(PLUGIN_VARIABLE);
        return named.isPresent() ? named.get() : current().plugin();
    }

    /** Returns the jar of the broker plug-in. */
    public Path plugin() throws IOException {
        Path target = tree.resolve("broker/target");
        List<Path> jars = new ArrayList<>();
        if (Files.isDirectory(target)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(target, "tidemark-broker-*.jar")) {
                found.forEach(jars::add);
            }
        }
        if (jars.size() != 1) {
            throw new IOException("expected one tidemark-broker jar in " + target + ", found " + jars
                    + "; build it with: mvn -q -B package -DskipTests");
        }
        return jars.get(0);
    }

    private static Optional<Path> pathIn(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value).toAbsolutePath());
    }
}
