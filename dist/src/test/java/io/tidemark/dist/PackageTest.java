package io.tidemark.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The package as an operator has it: unpacked by one user, and run by another one who may write nothing in it. */
class PackageTest {

    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    /** The package would build its start cache in the home directory, in a process that outlives the test. */
    private static final String CACHE_VARIABLE = "TIDEMARK_CACHE_DIR";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static Path unpacked;

    @BeforeAll
    static void unpack() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        run(List.of("tar", "-xzf", System.getProperty("tidemark.package"), "-C", directory.toString()));
        try (Stream<Path> top = Files.list(directory)) {
            unpacked = top.findFirst().orElseThrow();
        }
    }

    /** The Java that runs this test, and all others of this machine that may run a node. */
    static Set<Path> javas() throws IOException {
        Set<Path> homes = new TreeSet<>();
        homes.add(Path.of(System.getProperty("java.home")).toRealPath());
        Path installed = Path.of("/usr/lib/jvm");
        if (Files.isDirectory(installed)) {
            try (Stream<Path> all = Files.list(installed)) {
                for (Path home : all.toList()) {
                    if (javaVersion(home) >= 17) {
                        homes.add(home.toRealPath());
                    }
                }
            }
        }
        return homes;
    }

    /** The major version of the Java in a directory, 0 where there is none. */
    private static int javaVersion(Path home) throws IOException {
        Path release = home.resolve("release");
        if (!Files.isExecutable(home.resolve("bin").resolve("java")) || !Files.isReadable(release)) {
            return 0;
        }
        return Files.readAllLines(release).stream()
                .filter(line -> line.startsWith("JAVA_VERSION="))
                .mapToInt(line -> Integer.parseInt(line.replaceFirst("^[^0-9]*([0-9]+).*", "$1")))
                .findFirst()
                .orElse(0);
    }

    @ParameterizedTest
    @MethodSource("javas")
    void aUserWithoutRightsRunsANodeAndItsCommandLine(Path java) throws Exception {
        Path home = Files.createDirectory(directory.resolve("home-" + java.getFileName()));
        if (ROOT) {
            run(List.of("chown", "nobody", home.toString()));
            assumeTrue(
                    start(unprivileged("test", "-w", home.toString())).waitFor() == 0,
                    "the user nobody does not reach " + home + "; run the tests in a folder that every user may enter");
        }
        try (LocalCluster cluster = new LocalCluster(
                directory.resolve("cluster-" + java.getFileName()),
                List.of("127.0.0.1"),
                (logs, temporary, jvmOptions) -> unprivileged(
                        "env",
                        "JAVA_HOME=" + java,
                        "TIDEMARK_DIR=" + home,
                        "TIDEMARK_HEAP=256m",
                        CACHE_VARIABLE + "=off",
                        program("server")))) {
            cluster.set("storePathRootDir", home.toString());
            ClusterNode node = cluster.form();
            try (TidemarkConnection connection = node.connect()) {
                connection.commit(new Position(PositionKey.of("", "orders", "billing", 3), 1_000));
            }
            String server = node.address().toString();
            assertThat(tidemark(java, "offsets", "get", "--server", server, "--group", "billing", "--output", "csv"))
                    .contains(",orders,billing,3,1000,");
            assertThat(tidemark(java, "cluster", "status", "--server", server, "--output", "json"))
                    .contains("\"version\":\"" + version() + "\"");
            assertThat(node.stop()).isZero();
            assertThat(node.output()).doesNotContain("WARNING:", "CompileCommand");
            requireUnreadableDataIsNotCalledLost(node, home);
        }
        assertThat(tidemark(java, "dump-log", home.toString())).contains("CommitOffsets");
    }

    /** A copy that root has made of a node's data can leave such directories. */
    private static void requireUnreadableDataIsNotCalledLost(ClusterNode node, Path data) throws IOException {
        for (String name : List.of("raft", "raft/meta", "raft/log", "raft/snapshot")) {
            Path closed = data.resolve(name);
            Set<PosixFilePermission> before = Files.getPosixFilePermissions(closed);
            Files.setPosixFilePermissions(closed, Set.of());
            try {
                node.start();
                assertThat(node.awaitExit()).as(node.output()).isEqualTo(7);
                assertThat(node.output())
                        .contains("cannot read " + closed + ": ")
                        .doesNotContain("wiped", "member replace");
                assertThat(EndedProgram.of(unprivileged(program("tidemark"), "dump-log", data.toString()))
                                .said())
                        .contains("cannot read " + closed + ": ");
            } finally {
                Files.setPosixFilePermissions(closed, before);
            }
        }
    }

    @Test
    void systemdKnowsEverySettingOfItsUnit() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-analyze")), "systemd-analyze is not installed");
        String unit =
                Files.readString(unpacked.resolve("conf").resolve("systemd").resolve("tidemark@.service"));
        Path here = Files.writeString(
                directory.resolve("tidemark@.service"), unit.replace("/opt/tidemark", unpacked.toString()));

        assertThat(run(List.of("systemd-analyze", "verify", here.toString())).lines())
                .as("what it says of other units is not ours")
                .noneMatch(line -> line.contains("tidemark@"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "tidemark"})
    void programsPrintThePackagesVersionEvenThroughSymbolicLinks(String name) throws Exception {
        Path absolute = Files.createSymbolicLink(directory.resolve("link to " + name), Path.of(program(name)));
        Path relative = Files.createSymbolicLink(directory.resolve(name), absolute.getFileName());

        assertThat(EndedProgram.withoutMachineOptions(run(List.of(relative.toString(), "--version"))))
                .isEqualTo("tidemark " + version() + "\n");
    }

    @Test
    void rocksDbHasTheLibrariesOfLinuxAndMacOsOnly() throws IOException {
        Path server = unpacked.resolve("lib").resolve("server");
        String name = jars(server).stream()
                .filter(jar -> jar.startsWith("rocksdbjni-"))
                .findFirst()
                .orElseThrow();
        try (ZipFile jar = new ZipFile(server.resolve(name).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(entry -> entry.startsWith("librocksdb")))
                    .containsExactlyInAnyOrder(
                            "librocksdbjni-linux64.so",
                            "librocksdbjni-linux64-musl.so",
                            "librocksdbjni-linux-aarch64.so",
                            "librocksdbjni-linux-aarch64-musl.so",
                            "librocksdbjni-osx-x86_64.jnilib",
                            "librocksdbjni-osx-arm64.jnilib");
        }
    }

    @Test
    void onAnotherPlatformOnlyTheCommandsThatNeedRocksDbAreRejected() throws Exception {
        String config = Files.createFile(directory.resolve("s390x.conf")).toString();
        for (List<String> command : List.of(
                List.of("env", "HOSTTYPE=s390x", program("server"), "--config", config),
                List.of("env", "HOSTTYPE=s390x", program("tidemark"), "dump-log", directory.toString()))) {
            Process process = start(command);
            assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                    .contains("no RocksDB library for", "s390x", "source tree");
            assertThat(process.waitFor()).isEqualTo(2);
        }
        assertThat(run(List.of("env", "HOSTTYPE=s390x", program("tidemark"), "--help")))
                .contains("offsets");
    }

    @Test
    void commandLineStartsWithoutTheServersLibraries() throws IOException {
        assertThat(jars(unpacked.resolve("lib")))
                .doesNotContainAnyElementsOf(jars(unpacked.resolve("lib").resolve("server")))
                .noneMatch(jar -> jar.startsWith("jraft") || jar.startsWith("rocksdb"));
    }

    @Test
    void theBrokerPluginIsOneJarWithOnlyItsOwnClasses() throws IOException {
        List<String> plugins = jars(unpacked.resolve("plugins"));
        assertThat(plugins).singleElement().asString().startsWith("tidemark-broker-");
        assertThat(jars(unpacked.resolve("lib"))).doesNotContainAnyElementsOf(plugins);
        assertThat(jars(unpacked.resolve("lib").resolve("server"))).doesNotContainAnyElementsOf(plugins);
        try (ZipFile jar =
                new ZipFile(unpacked.resolve("plugins").resolve(plugins.get(0)).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class")))
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith("io/tidemark/broker/"));
        }
    }

    @Test
    void theBillOfMaterialsNamesJustTheJarsInside() throws IOException {
        Set<String> named = new TreeSet<>();
        JsonNode bill = new ObjectMapper()
                .readTree(unpacked.resolve("tidemark.cdx.json").toFile());
        for (JsonNode component : bill.path("components")) {
            String classifier = component.path("purl").asText().replaceFirst("[^?]*\\?(classifier=([^&]*)&)?.*", "$2");
            named.add(component.path("name").asText() + "-"
                    + component.path("version").asText() + (classifier.isEmpty() ? "" : "-" + classifier) + ".jar");
        }
        Set<String> inside = new TreeSet<>(jars(unpacked.resolve("lib")));
        inside.addAll(jars(unpacked.resolve("lib").resolve("server")));
        inside.addAll(jars(unpacked.resolve("plugins")));
        inside.addAll(jars(unpacked.resolve("consumer")));
        assertThat(named).isEqualTo(inside);
    }

    @Test
    void packageHasTheReadmeAndTheChangelogOfItsVersion() {
        assertThat(unpacked.resolve("README.md")).content(UTF_8).contains("release " + version());
        assertThat(unpacked.resolve("CHANGELOG.md")).content(UTF_8).contains("\n## " + version());
    }

    @Test
    void everyLinkLeadsToAFileAndHeadingInThePackage() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(unpacked)) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            for (String link : MarkdownPage.read(page).links()) {
                if (!isAlive(page, link)) {
                    dead.add(unpacked.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(pages).contains(unpacked.resolve("docs/README.md"));
        assertThat(dead).isEmpty();
    }

    private static boolean isAlive(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || MarkdownPage.read(target).anchors().contains(parts[1]));
    }

    private static List<String> jars(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }

    /** Returns the version in the name of the package's directory. */
    private static String version() {
        return unpacked.getFileName().toString().substring("tidemark-".length());
    }

    private static String program(String name) {
        return unpacked.resolve("bin").resolve(name).toString();
    }

    private static String tidemark(Path java, String... arguments) throws IOException, InterruptedException {
        List<String> command = unprivileged("env", "JAVA_HOME=" + java, program("tidemark"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    /** The command as the user nobody runs it, when we are root. */
    private static List<String> unprivileged(String... command) {
        List<String> all = new ArrayList<>();
        if (ROOT) {
            all.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        all.addAll(List.of(command));
        return all;
    }

    /** What the command prints; it must succeed. */
    private static String run(List<String> command) throws IOException, InterruptedException {
        Process process = start(command);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
        return output;
    }

    private static Process start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(CACHE_VARIABLE, "off");
        return builder.start();
    }
}
