package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.RocketMqJars;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** RocketMQ's client for Node.js. npm installs it into {@code testing/scenarios/target} on first use. Thread-safe. */
public final class NodeClient {

    private static final String PACKAGE = "rocketmq-client-nodejs";

    private NodeClient() {}

    /** Returns the version that the root pom.xml pins. */
    public static String version() {
        return RocketMqJars.pinned(PACKAGE + ".version");
    }

    /**
     * Installs the client if necessary, and returns its {@code node_modules} directory.
     *
     * @throws MissingToolException if Node.js is not installed, or if npm is needed and not installed
     */
    public static synchronized Path install() throws IOException {
        requireOnPath("node");
        Path directory = Machine.tree().resolve("testing/scenarios/target/distributions/nodejs-client-" + version());
        Path complete = directory.resolve(".complete");
        if (!Files.exists(complete)) {
            requireOnPath("npm");
            ClusterNode.deleteTree(directory);
            download(Files.createDirectories(directory));
            Files.createFile(complete);
        }
        return directory.resolve("node_modules");
    }

    private static void download(Path directory) throws IOException {
        String release = PACKAGE + "@" + version();
        EndedProgram npm = EndedProgram.of(List.of(
                "npm", "install", "--prefix=" + directory, "--ignore-scripts", "--no-audit", "--no-fund", release));
        if (!npm.isGood()) {
            throw new IOException(
                    "npm cannot install " + release + "; check the connection to the npm registry:\n" + npm.said());
        }
    }

    private static void requireOnPath(String program) {
        String path = System.getenv().getOrDefault("PATH", "");
        if (Stream.of(path.split(File.pathSeparator, -1))
                .noneMatch(entry -> Files.isExecutable(Path.of(entry, program)))) {
            throw new MissingToolException("needs " + program + " on the PATH; install Node.js with npm");
        }
    }
}
