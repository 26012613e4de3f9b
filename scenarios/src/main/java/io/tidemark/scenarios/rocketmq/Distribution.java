package io.tidemark.scenarios.rocketmq;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.report.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jars of a RocketMQ release. Maven copies them into {@code scenarios/target} on first use. Thread-safe. */
public enum Distribution {
    /** A broker that the plug-in does not support. */
    V4_5("server", "rocketmq45.version"),
    /** Broker and name server. */
    V4_9_3("server", "rocketmq493.version"),
    /** Broker, name server and {@code mqadmin}. */
    V4_9("server", "rocketmq4.version"),
    /** Broker, name server and controller. */
    V5_1("server", "rocketmq51.version"),
    /** Broker, name server and controller. */
    V5_3("server", "rocketmq53.version"),
    /** Broker, name server and controller of 5.5.0, whose slaves fail to copy their master's offsets. */
    V5_5("server", "rocketmq550.version"),
    /** Broker, name server and controller. */
    V5_5_1("server", "rocketmq.version"),
    /** Broker container and broker. */
    CONTAINER("container", "rocketmq53.version"),
    /** Proxy and broker. */
    PROXY("proxy", "rocketmq550.version"),
    GRPC_CLIENT("grpc-client", "rocketmq-client-java.version");

    private final String profile;
    private final String versionProperty;

    Distribution(String profile, String versionProperty) {
        this.profile = profile;
        this.versionProperty = versionProperty;
    }

    /** Returns the version that the root pom.xml pins, such as 5.5.0. */
    public String version() {
        return pinned(versionProperty);
    }

    /** Returns the jars, and downloads them first if necessary. */
    public synchronized List<Path> jars() throws IOException {
        Path directory = Machine.tree().resolve("scenarios/target/distributions/" + profile + "-" + version());
        Path complete = directory.resolve(".complete");
        if (!Files.exists(complete)) {
            ClusterNode.deleteTree(directory);
            download(directory);
            Files.createFile(complete);
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private void download(Path directory) throws IOException {
        EndedProgram maven = EndedProgram.of(List.of(
                "mvn",
                "-q",
                "-B",
                "-ntp",
                "--file=" + Machine.tree().resolve("scenarios/distributions/pom.xml"),
                "--activate-profiles=" + profile,
                "-Ddistribution.version=" + version(),
                "org.apache.maven.plugins:maven-dependency-plugin:" + pinned("maven-dependency-plugin.version")
                        + ":copy-dependencies",
                "-DincludeScope=runtime",
                "-DoutputDirectory=" + directory));
        if (!maven.isGood()) {
            throw new IOException("Maven cannot download RocketMQ's " + profile + " " + version()
                    + "; check the connection to the Maven repository:\n" + maven.said());
        }
    }

    static String pinned(String property) {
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
