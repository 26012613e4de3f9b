package io.tidemark.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An earlier release of Tidemark, as listed in {@code releases.txt}.
 *
 * @param tree where {@code scripts/dev/build --releases} builds it
 */
public record Release(String version, String commit, Path tree) {

    private static final String LIST = "releases.txt";

    /** Returns the latest release. The tests run only its programs beside this build, and know the others by their {@link Fixture}s. */
    public static Release predecessor() {
        List<Release> all = all();
        return all.get(all.size() - 1);
    }

    /** Returns the releases, oldest first. */
    public static List<Release> all() {
        Path root = Machine.tree();
        try {
            return Files.readAllLines(root.resolve(LIST)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("\\s+", -1))
                    .map(words -> new Release(words[0], words[1], root.resolve("target/releases/" + words[0])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Release of(String version) {
        return all().stream()
                .filter(release -> release.version.equals(version))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(LIST + " has no version " + version));
    }

    /** Returns a release and all later ones. */
    public static List<Release> since(String version) {
        List<Release> all = all();
        return all.subList(all.indexOf(of(version)), all.size());
    }

    public boolean isBuilt() {
        return Files.exists(tree.resolve("built-" + commit));
    }

    /** Returns the message for a test that is skipped because the release is not built. */
    public String requirement() {
        return "needs release " + version + " in " + tree + "; build it with scripts/dev/build --releases " + version;
    }
}
