package io.tidemark.testkit;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jars of RocketMQ's releases. Maven copies them into {@code testing/scenarios/target} on first use. Thread-safe. */
public final class RocketMqJars {
    private RocketMqJars() {}

    /** Returns the versions that a property of the root pom.xml lists. */
    public static List<String> releases(String property) {
        return List.of(pinned(property).strip().split("\\s+", -1));
    }

    /** Returns the jars of a profile of testing/scenarios/distributions/pom.xml, and downloads them first if necessary. */
    public static synchronized List<Path> of(String profile, String version) throws IOException {
        Path directory = Machine.tree().resolve("testing/scenarios/target/distributions/" + profile + "-" + version);
        Path complete = directory.resolve(".complete");
        if (!Files.exists(complete)) {
            ClusterNode.deleteTree(directory);
            download(profile, version, directory);
            Files.createFile(complete);
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static void download(String profile, String version, Path directory) throws IOException {
        EndedProgram maven = EndedProgram.of(List.of(
                "mvn",
                "-q",
                "-B",
                "-ntp",
                "--file=" + Machine.tree().resolve("testing/scenarios/distributions/pom.xml"),
                "--activate-profiles=" + profile,
                "-Ddistribution.version=" + version,
                "org.apache.maven.plugins:maven-dependency-plugin:" + pinned("maven-dependency-plugin.version")
                        + ":copy-dependencies",
                "-DincludeScope=runtime",
                "-DoutputDirectory=" + directory));
        if (!maven.isGood()) {
            throw new IOException("Maven cannot download RocketMQ's " + profile + " " + version
                    + "; check the connection to the Maven repository:\n" + maven.said());
        }
    }

    /** Returns a property of the root pom.xml. */
    public static String pinned(String property) {
        Path pom = Machine.tree().resolve("pom.xml");
        try {
            Matcher value =
                    Pattern.compile("<" + Pattern.quote(property) + ">([^<]+)<").matcher(Files.readString(pom));
            if (!value.find()) {
                throw new IllegalStateException(pom + " has no property " + property);
            }
            return value.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
