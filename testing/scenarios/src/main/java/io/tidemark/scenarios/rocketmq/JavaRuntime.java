package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An installed Java.
 *
 * @param major the major version, such as 8 or 17
 */
public record JavaRuntime(Path home, int major) {

    private static final Pattern VERSION = Pattern.compile("version \"(?:1\\.)?(\\d+)");

    private static final Path INSTALLED = Path.of("/usr/lib/jvm");

    /** Returns the Java of this process. */
    public static JavaRuntime current() {
        return new JavaRuntime(
                Path.of(System.getProperty("java.home")), Runtime.version().feature());
    }

    /**
     * Finds a Java by its major version: in the directory that a variable such as JAVA8_HOME names, or in /usr/lib/jvm.
     *
     * @throws MissingToolException if the variable is not set and there is no such Java
     */
    public static JavaRuntime find(int major) throws IOException {
        String variable = "JAVA" + major + "_HOME";
        String named = System.getenv(variable);
        if (named != null && !named.isEmpty()) {
            if (majorOf(Path.of(named)) != major) {
                throw new IOException(variable + "=" + named + " has no bin/java of Java " + major
                        + "; correct the variable or unset it");
            }
            return new JavaRuntime(Path.of(named).toAbsolutePath(), major);
        }
        try (Stream<Path> homes = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return homes.sorted()
                    .filter(home -> majorOf(home) == major)
                    .map(home -> new JavaRuntime(home, major))
                    .findFirst()
                    .orElseThrow(() -> new MissingToolException(
                            "needs Java " + major + "; install it in " + INSTALLED + " or set " + variable));
        }
    }

    /** Returns the options without which this Java warns that Netty and RocksDB use native code and {@code Unsafe}. */
    public List<String> accessOptions() {
        return major < 24
                ? List.of()
                : List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }

    /** Returns 0 if the directory has no Java. */
    private static int majorOf(Path home) {
        Path java = home.resolve("bin/java");
        if (!Files.isExecutable(java)) {
            return 0;
        }
        Matcher version = VERSION.matcher(
                EndedProgram.of(List.of(java.toString(), "-version")).said());
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }
}
