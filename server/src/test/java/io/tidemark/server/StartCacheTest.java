package io.tidemark.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real scripts in a package whose command line is one small class. */
@Tag("system")
class StartCacheTest {

    private static final String MAIN = "io/tidemark/cli/TidemarkMain";

    @TempDir
    Path directory;

    private Path bin;
    private Path jar;
    private Path cache;

    @BeforeEach
    void createPackage() throws IOException {
        bin = directory.resolve("package/bin");
        jar = Files.createDirectories(directory.resolve("package/lib")).resolve("cli.jar");
        cache = directory.resolve("a cache");
        Files.createDirectories(bin.resolve("lib"));
        for (String script : List.of("tidemark", "start-cache", "lib/cgroup.sh", "lib/java.sh", "lib/start-cache.sh")) {
            Files.copy(Path.of("../scripts", script), bin.resolve(script));
        }
        Files.write(
                bin.resolve("lib/cli.classlist"), List.of("# A comment", "java/lang/Object", "no/longer/There", MAIN));
        pack(jar, MAIN, """
                package io.tidemark.cli;
                public class TidemarkMain {
                    public static void main(String[] arguments) {
                        System.out.print("ran");
                    }
                }
                """);
    }

    /** A build that outlives its test can create files while the directory is being deleted. */
    @AfterEach
    void noBuildIsRunning() {
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .filteredOn(command -> command.contains(bin.toString()))
                .isEmpty();
    }

    private void pack(Path target, String name, String code) throws IOException {
        Path source =
                Files.writeString(directory.resolve(Path.of(name + ".java").getFileName()), code);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-d", directory.toString(), source.toString()))
                .isZero();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(target))) {
            out.putNextEntry(new JarEntry(name + ".class"));
            Files.copy(directory.resolve(name + ".class"), out);
        }
    }

    @Test
    void theFirstStartAndTheFirstAfterAnUpgradeBuildAnArchiveForTheNext() throws Exception {
        for (int version = 1; version <= 2; version++) {
            // A package's files have a fixed time, which may be older than the cache.
            Files.setLastModifiedTime(jar, FileTime.fromMillis(version * 1_000_000L));

            assertThat(startsFromArchive()).isFalse();
            assertThat(entries()).hasSize(version).allMatch(entry -> Files.exists(entry.resolve("classes.jsa")));
            assertThat(startsFromArchive()).isTrue();
        }
    }

    @Test
    void unsafeOrCorruptArchiveIsSilentlyIgnored() throws Exception {
        assertThat(run("start-cache", "cli").waitFor()).isZero();
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxr-x"));
        assertThat(startsFromArchive()).isFalse();
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwx------"));
        assertThat(startsFromArchive()).isTrue();

        Path archive = entries().get(0).resolve("classes.jsa");
        Files.setPosixFilePermissions(archive, PosixFilePermissions.fromString("rw-------"));
        try (FileChannel file = FileChannel.open(archive, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(100_000), 100_000);
            assertThat(startsFromArchive()).isFalse();
            file.truncate(50_000);
            assertThat(startsFromArchive()).isFalse();
            file.truncate(0);
            assertThat(startsFromArchive()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodesEntryWithATruncatedFileIsRebuilt(boolean isLibrary) throws Exception {
        Files.write(bin.resolve("lib/server.classlist"), List.of("java/lang/Object"));
        Path server = Files.createDirectory(jar.resolveSibling("server")).resolve("server.jar");
        pack(server, "io/tidemark/raft/storage/RocksDbLibrary", """
                package io.tidemark.raft.storage;
                import java.nio.file.*;
                public class RocksDbLibrary {
                    public static void main(String[] arguments) throws Exception {
                        Files.write(Path.of(arguments[0], System.mapLibraryName("rocksdbjni")), new byte[1_000]);
                    }
                }
                """);
        assertThat(run("start-cache", "server").waitFor()).isZero();
        Path damaged = entries().get(0).resolve(isLibrary ? System.mapLibraryName("rocksdbjni") : "classes.jsa");
        Files.setPosixFilePermissions(damaged, PosixFilePermissions.fromString("rw-------"));
        long bytes = Files.size(damaged);
        try (FileChannel file = FileChannel.open(damaged, StandardOpenOption.WRITE)) {
            file.truncate(bytes / 2);
        }

        assertThat(run("start-cache", "server").waitFor()).isZero();

        assertThat(Files.size(damaged)).isGreaterThan(bytes / 2);
    }

    @Test
    void aBuildLeavesOtherFilesInTheDirectoryAlone() throws Exception {
        Files.createDirectory(
                cache, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        List<Path> others = List.of(
                Files.createFile(cache.resolve("cli-2026.log")),
                Files.createDirectory(cache.resolve("cli-1")),
                Files.createDirectory(cache.resolve("cli-2")),
                Files.createDirectory(cache.resolve("cli-3")));
        for (Path other : others) {
            Files.setLastModifiedTime(other, FileTime.fromMillis(0));
        }

        assertThat(run("start-cache", "cli").waitFor()).isZero();

        assertThat(entries()).containsAll(others).hasSize(others.size() + 1);
    }

    @Test
    void aStaleLockIsRemovedFromACacheBehindASymbolicLink() throws Exception {
        Path target = Files.createDirectory(
                directory.resolve("target"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createSymbolicLink(cache, target);
        Path lock = Files.createDirectory(cache.resolve("start-cache-cli-1.lock"));
        Files.setLastModifiedTime(lock, FileTime.fromMillis(0));

        assertThat(run("start-cache", "cli").waitFor()).isZero();

        assertThat(lock).doesNotExist();
    }

    @Test
    void aCacheThatCannotBeWrittenIsReportedOnlyOnRequest() throws Exception {
        cache = jar.resolve("cache");

        assertThat(startsFromArchive()).isFalse();
        Process build = run("start-cache", "cli");
        assertThat(output(build)).contains("cannot write " + cache, "TIDEMARK_CACHE_DIR");
        assertThat(build.waitFor()).isOne();
    }

    /** Also asserts that the program ran, and that the JVM and the scripts printed nothing. */
    private boolean startsFromArchive() throws IOException, InterruptedException {
        Process process = run("tidemark", "groups");
        assertThat(output(process)).matches("Picked up JAVA_TOOL_OPTIONS: .*\nran");
        assertThat(process.waitFor()).isZero();
        return Files.readString(directory.resolve("loaded")).contains("TidemarkMain source: shared objects file");
    }

    /** The process ends only after a build in the background, which inherits descriptor 9 and so keeps the pipe open. */
    private Process run(String script, String argument) throws IOException {
        String command = "set -o pipefail; \"$0\" \"$1\" 2>&1 9>&1 | cat";
        ProcessBuilder builder = new ProcessBuilder(
                        "bash", "-c", command, bin.resolve(script).toString(), argument)
                .directory(directory.toFile());
        builder.environment().put("TIDEMARK_CACHE_DIR", cache.toString());
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Xlog:class+load:file=loaded::filecount=0");
        return builder.redirectErrorStream(true).start();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(cache)) {
            return entries.toList();
        }
    }
}
