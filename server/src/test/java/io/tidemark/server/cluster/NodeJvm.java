package io.tidemark.server.cluster;

import static java.util.stream.Collectors.joining;

import io.tidemark.raft.storage.RocksDbLibrary;
import io.tidemark.server.Main;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.ServerLauncher;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * Launches the JVMs of the tests' nodes. A test JVM that creates many clusters starts their nodes from files like
 * those of {@code scripts/start-cache}. A class archive needs a class path of jars only, so class directories are packed into jars first.
 */
final class NodeJvm implements ServerLauncher {

    private static final Path DIRECTORY = Path.of(
                    "target", "node-jvm", System.getProperty("tidemark.test.fork", "fork-1"))
            .toAbsolutePath();
    private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String TEST_CLASSES = "test-classes";

    /** Creating the archive takes longer than it saves in a run with so few clusters. */
    private static final int CLUSTERS_WITHOUT_ARCHIVE = 4;

    private static String classPath = "";
    private static int clusters;

    private static final NodeJvm LAUNCHER = new NodeJvm();

    private NodeJvm() {}

    /** As {@code scripts/server} does it, but for a process that lives for seconds. */
    @Override
    public List<String> command(Path logs, Path temporary, List<String> jvmOptions) {
        List<String> command = new ArrayList<>(List.of(
                JAVA,
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:ErrorFile=" + logs.resolve("hs_err_%p.log"),
                "-Djava.io.tmpdir=" + temporary,
                "-Dlogging.path=" + logs,
                "-Dcom.alipay.remoting.client.log.level=WARN",
                "-Dlogback.configurationFile="
                        + Path.of("..", "conf", "logback.xml").toAbsolutePath().normalize()));
        command.addAll(options());
        command.addAll(jvmOptions);
        command.add(Main.class.getName());
        return command;
    }

    /** Returns the launcher for one more cluster. */
    static synchronized NodeJvm prepared() {
        try {
            if (classPath.isEmpty()) {
                ClusterNode.deleteTree(DIRECTORY);
                Files.createDirectories(DIRECTORY);
                classPath = jars();
            }
            if (clusters++ == CLUSTERS_WITHOUT_ARCHIVE) {
                RocksDbLibrary.main(new String[] {DIRECTORY.toString()});
                dumpArchive();
            }
            return LAUNCHER;
        } catch (IOException e) {
            throw new AssertionError("cannot prepare the jars and class archive of the nodes in " + DIRECTORY, e);
        }
    }

    /** The class path, and what there is to start fast. */
    static synchronized List<String> options() {
        List<String> options = new ArrayList<>(List.of("-cp", classPath));
        if (Files.exists(ARCHIVE)) {
            options.addAll(List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Djava.library.path=" + DIRECTORY));
        }
        return options;
    }

    private static void dumpArchive() {
        EndedProgram.of(List.of(
                        JAVA,
                        "-Xmx256m",
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=../scripts/lib/server.classlist",
                        "-XX:SharedArchiveFile=" + ARCHIVE,
                        "-cp",
                        classPath))
                .requireSuccess();
    }

    private static String jars() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> !entry.endsWith(TEST_CLASSES))
                .map(entry -> Files.isDirectory(entry) ? jar(entry) : entry)
                .map(Path::toString)
                .collect(joining(File.pathSeparator));
    }

    private static Path jar(Path classes) {
        // Named by the module: MODULE/target/classes.
        Path jar = DIRECTORY.resolve(classes.resolve("../..").normalize().getFileName() + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(classes).filter(Files::isRegularFile)) {
            for (Path file : files.sorted().toList()) {
                out.putNextEntry(
                        new ZipEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jar;
    }
}
