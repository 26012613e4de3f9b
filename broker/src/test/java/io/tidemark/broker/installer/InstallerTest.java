package io.tidemark.broker.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan's choices, with a directory in place of /proc. The module dist tests the script that calls it. */
class InstallerTest {
    @TempDir
    Path home;

    private Path conf;
    private Path proc;

    @BeforeEach
    void installRocketMq() throws IOException {
        Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("rocketmq-broker-5.jar"));
        Files.writeString(home.resolve("tidemark-broker-1.jar"), "classes");
        conf = Files.writeString(home.resolve("broker.conf"), "brokerName=eu-1\n");
        proc = Files.createDirectory(home.resolve("proc"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        brokerName=us-1;brokerName : eu-1      | 0 | mode=observe
        brokerName=eu-1;brokerName us-1        | 1 | is us-1, but the site has only
        brokerName=                            | 1 | is empty
        brokerId=0                             | 0 | mode=observe
        tidemarkServers=a:1                    | 0 | mode=full
        tidemarkMode="Full" # since May        | 0 | mode=full
        tidemarkServers=a:1;tidemarkMod=obsrve | 2 | misspelt tidemarkMode
        tidemarkStrict=yes                     | 2 | invalid tidemarkStrict
        storePathRootDir=C:\\users             | 1 | invalid Unicode escape
        brokerName=eu-1 # first                | 1 | a comment on that line
        brokerName="eu-1"                      | 1 | takes quotes
        """)
    void fileDecides(String lines, int code, String expected) throws IOException {
        Files.createFile(home.resolve("lib/tidemark-broker-0.jar"));
        Files.writeString(conf, lines.replace(';', '\n'), ISO_8859_1);

        assertThat(plan()).startsWith("code " + code).contains(expected);
    }

    @Test
    void fileWithoutAnEndIsRefused() throws IOException {
        assertThat(plan("conf=/dev/zero")).startsWith("code 1").contains("/dev/zero is larger than 4 MiB");
    }

    @Test
    void nameBehindAByteOrderMarkIsRefusedOnlyIfTheSiteLacksTheHostsName() throws IOException {
        Files.writeString(conf, "\ufeffbrokerName=eu-1\n");

        assertThat(plan()).startsWith("code 0").contains("WARNING", "names the broker eu-host");
        assertThat(plan("host=vm")).startsWith("code 1").contains("byte order mark");
    }

    @Test
    void userOfAStoppedBrokerFollowsTheBestEvidence() throws IOException {
        assumeRoot();
        give(conf, 1001);
        assertThat(plan()).contains("user=1001", "owns the settings file");

        give(start(7, "-c", "/elsewhere"), 1002);
        Files.delete(proc.resolve("7/fd/3"));
        assertThat(plan()).contains("user=1002", "runs another broker");

        Files.delete(start(8, "-c", "/elsewhere").resolve("fd/3"));
        assertThat(plan()).startsWith("code 2").contains("several users");

        Path store = Files.createDirectory(home.resolve("store"));
        Files.writeString(conf, "storePathRootDir=" + store + " \n");
        assertThat(plan()).contains("user=0", "owns the broker's store");

        give(
                Files.createFile(
                        Files.createDirectories(home.resolve("conf/tidemark")).resolve("secret")),
                1003);
        assertThat(plan()).contains("user=1003", "earlier installation");

        give(Files.createDirectory(store.resolve("commitlog")), 1004);
        assertThat(plan()).contains("user=1004", "owns the broker's store");
        assertThat(plan("caller=1003")).contains("user=1003");
    }

    @Test
    void otherUserThanTheRunningBrokersIsRefusedUnlessThatIsRoot() throws IOException {
        assumeRoot();
        Path process = start(7, "--configFile=broker.conf");
        assertThat(plan("user=1001")).startsWith("code 0").contains("WARNING: the broker runs as root");

        give(process, 1002);
        assertThat(plan()).contains("user=1002", "process=" + process);
        assertThat(plan("user=1001")).startsWith("code 2").contains("Omit --user");
        assertThat(plan("user=1001", "nextStart=1")).startsWith("code 0").contains("user=1001");
    }

    @Test
    void brokerWithoutAFileMayGetOne() throws IOException {
        start(7);

        assertThat(plan()).startsWith("code 0").contains("WARNING", "gets no file with -c");
    }

    @Test
    void runningBrokersFileThatCannotBeReadIsRefused() throws IOException {
        start(7, "-c", "deleted.conf");

        assertThat(plan()).startsWith("code 2").contains("gets deleted.conf with -c");
    }

    @Test
    void secretKeyInASystemPropertyIsRefusedAndNotShown() throws IOException {
        start(7, "-Dtidemark.secretKey=hush", "-c", "broker.conf");

        assertThat(plan()).startsWith("code 2").contains("-Dtidemark.secretKey").doesNotContain("hush");
    }

    @Test
    void restartIsDueUntilTheBrokerHasTheJarOpen() throws IOException {
        Path jar = Files.copy(home.resolve("tidemark-broker-1.jar"), home.resolve("lib/tidemark-broker-1.jar"));
        Path process = start(7, "-c", "broker.conf");
        assertThat(plan()).contains("lacks_jar=1");

        Files.createSymbolicLink(process.resolve("fd/4"), jar);

        assertThat(plan()).contains("lacks_jar=\n");
    }

    @Test
    void linesThatARemovedPlugInHasLeftChooseNoMode() throws IOException {
        Files.writeString(conf, "brokerName=eu-1\ntidemarkServers=a:1\ntidemarkMode=full\n");

        assertThat(plan()).contains("mode=observe");
    }

    @Test
    void brokerThatRunsFromAnotherDirectoryKeepsItsMode() throws IOException {
        Path jar = Files.createFile(
                Files.createDirectories(home.resolve("old/lib")).resolve("tidemark-broker-0.jar"));
        Files.writeString(
                Files.createDirectories(home.resolve("old/conf/tidemark")).resolve("eu-1.conf"), "tidemarkMode=full\n");
        Files.createSymbolicLink(start(7, "-c", "broker.conf").resolve("fd/4"), jar);

        assertThat(plan()).contains("mode=full");
    }

    @Test
    void localProxyWithoutAFileRunsTheDefaultOne() throws IOException {
        conf = Files.move(conf, Files.createDirectory(home.resolve("conf")).resolve("broker.conf"));
        Path process = start(7);
        Files.createSymbolicLink(process.resolve("root"), Path.of("/"));
        Files.writeString(process.resolve("cmdline"), "java\0org.apache.rocketmq.proxy.ProxyStartup\0-pm\0local\0");

        assertThat(plan()).contains("process=" + process);
    }

    private Path start(int id, String... arguments) throws IOException {
        Path process = proc.resolve(Integer.toString(id));
        Path descriptors = Files.createDirectories(process.resolve("fd"));
        Files.createSymbolicLink(descriptors.resolve("3"), home.resolve("lib/rocketmq-broker-5.jar"));
        Files.createSymbolicLink(process.resolve("cwd"), home);
        Files.writeString(process.resolve("comm"), "java\n");
        Files.writeString(
                process.resolve("cmdline"),
                "java\0org.apache.rocketmq.broker.BrokerStartup\0" + String.join("\0", arguments) + "\0");
        return process;
    }

    /** Returns the exit code and all output. */
    private String plan(String... overrides) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("plan", "home=" + home, "conf=" + conf, "servers=a:1"));
        arguments.addAll(List.of("brokers=broker-a,eu-*", "host=eu-host", "mode=", "user=", "nextStart=0"));
        arguments.addAll(List.of("jar=" + home.resolve("tidemark-broker-1.jar"), "caller=" + BrokerUser.owner(home)));
        arguments.addAll(List.of(overrides));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, UTF_8);
        int code = Installer.run(arguments.toArray(String[]::new), proc, stream, stream);
        return "code " + code + "\n" + output.toString(UTF_8);
    }

    private void assumeRoot() throws IOException {
        assumeTrue(BrokerUser.owner(home) == BrokerUser.ROOT, "only root can give files to other users");
    }

    private static void give(Path file, int user) throws IOException {
        Files.setAttribute(file, "unix:uid", user);
    }
}
