package io.tidemark.dist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a site's {@code brokers/install} accepts and refuses, and how it treats the user's files. */
class BrokerInstallTest {
    private static final String WITHOUT_USER = "site/brokers/install mq mq/conf/broker.conf";
    private static final String INSTALL = WITHOUT_USER + " --user $(id -u)";

    private static final String CONTENTS = "find mq -type f -exec cksum {} + | sort";

    /** No JVM starts with this option, so the script finds no Java. */
    private static final String NO_JAVA = "export JAVA_TOOL_OPTIONS=-XX:+NoSuchOption; ";

    private static final String LISTENERS =
            "mq/conf/META-INF/service/org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener";

    @TempDir
    static Path directory;

    /** An installation connects to the site's nodes, so they are on loopback, where nothing listens on this port. */
    private static int port;

    private final Path conf = directory.resolve("mq/conf/broker.conf");
    private final List<Process> brokers = new ArrayList<>();

    @BeforeAll
    static void writeSite() throws IOException {
        port = new FreePorts().nextRange("127.0.0.1", 3);
        run("tar -xzf '" + System.getProperty("tidemark.package") + "' --strip-components=1");
        run("bin/site site --nodes 127.0.0.1 --brokers \"eu-*\" --port " + port);
        run("chmod a+x .; cp \"$BASH\" java; echo 'echo; read -r' >idle");
    }

    @BeforeEach
    void installRocketMq() {
        run("rm -rf mq store; mkdir -p mq/{lib,conf} store; touch mq/lib/rocketmq-broker-5.jar");
        run("printf '%s\\n' brokerName=eu-1 storePathRootDir=$PWD/store >mq/conf/broker.conf");
    }

    @AfterEach
    void stopBrokers() throws InterruptedException {
        for (Process broker : brokers) {
            broker.destroyForcibly().waitFor();
        }
    }

    @Test
    void stoppedBrokerNeedsNoUser() {
        assertThat(run(WITHOUT_USER)).contains("runs as " + run("id -un"), "owns the broker's store");
    }

    @Test
    void secretGoesToTheOwnerOfTheStore() {
        assumeRoot();

        assertThat(run("chown nobody store; " + WITHOUT_USER)).contains("runs as nobody");
        assertThat(run("stat -c %U:%a mq/conf/tidemark/secret")).isEqualTo("nobody:400");
    }

    @Test
    void stoppedBrokerBesideARunningOneIsInstalled() throws IOException {
        run("printf '%s\\n' brokerName=eu-2 listenPort=11911 storePathRootDir=/other >mq/conf/other.conf");
        startBroker("mq", "-c mq/conf/other.conf");

        assertThat(run(INSTALL)).contains("WARNING: the broker that runs from", "Installed");
    }

    @Test
    void copyOfTheRunningBrokersFileIsRefused() throws IOException {
        run("cp mq/conf/{broker,used}.conf");
        startBroker("mq", "-c mq/conf/used.conf");

        assertThat(run(INSTALL + " || echo code $?")).contains("used.conf with -c", "Nothing was changed", "code 2");
        assertThat(run(INSTALL + " --next-start")).contains("Installed");
    }

    @Test
    void nextReleaseOfRocketMqIsInstalledWhileThePreviousOneRuns() throws IOException {
        run("rm -rf previous; cp -a mq previous");
        startBroker("previous", "-c mq/conf/broker.conf");

        assertThat(run(INSTALL)).contains("does not use the jars of", "Installed");
    }

    @Test
    void systemPropertyIsRefusedOnlyIfItDefeatsTheInstallation() throws IOException {
        startBroker("mq", "-Dtidemark.mode=full -Dtidemark.account=broker -c mq/conf/broker.conf");

        assertThat(run("! " + INSTALL + " --mode observe")).contains("-Dtidemark.mode", "Nothing was changed");
        assertThat(run(INSTALL + " --mode full")).contains("WARNING: the broker runs with -Dtidemark.", "Installed");
    }

    @Test
    void brokerMovesToAnotherSiteOnlyAfterAnUndo() {
        run("bin/site other --nodes 127.0.0.1 --brokers 'eu-*' --port " + port + "; " + INSTALL);
        String move = INSTALL.replace("site/", "other/");

        assertThat(run("! " + move)).contains("another site", "--undo for conf/broker.conf", "Nothing was changed");
        assertThat(run(move + " --undo; " + move)).contains("Installed");
    }

    @Test
    void siteWithinASiteIsRefused() {
        assertThat(run("cd site; ! ../bin/site site --nodes 127.0.0.2 --brokers eu-1"))
                .contains("is within the site");
    }

    @Test
    void brokerConfIsNeverChangedAndCannotEraseTheMode() {
        String before = run("cksum mq/conf/broker.conf");
        run(INSTALL + " --mode full; echo tidemarkAttachTimeoutMillis=3000 >>mq/conf/tidemark/eu-1.conf");

        assertThat(run(INSTALL)).contains("in full mode", "OK       settings: brokerName=eu-1, full mode");
        assertThat(run("cat mq/conf/tidemark/eu-1.conf"))
                .containsOnlyOnce("tidemarkMode")
                .contains("Millis=3000");
        assertThat(run("cksum mq/conf/broker.conf")).isEqualTo(before);
    }

    @Test
    void ownFileOverridesTheLinesOfAnEarlierInstallation() {
        run(
                "touch mq/lib/tidemark-broker-0.8.0.jar; printf '%s\\n' tidemarkServers=a:1 tidemarkMode=full tidemarkSecretKey=old >>mq/conf/broker.conf");

        assertThat(run(INSTALL)).contains("in full mode", "which you can delete");
        assertThat(run(INSTALL + " --mode observe")).contains("OK       settings: brokerName=eu-1, observe mode");
    }

    @Test
    void userWhoCannotEnterTheDirectoryYetGetsAWarning() {
        assumeRoot();

        assertThat(run("chmod 700 mq/conf; " + WITHOUT_USER + " --user nobody")).contains("cannot enter", "Installed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "broker\\u004eame=eu\\-1\n",
                "brokerName=eu-1\rtidemarkMode=observe\r",
                "brokerName=eu-1\nbrokerClusterName=observe\ntidemarkServers=a:1\n",
                "brokerName=eu-1\ntidemarkServers=a:1\ntidemarkmode=full\n"
            })
    void fileThatTheBrokerReadsIsAccepted(String text) throws IOException {
        Files.writeString(conf, text, ISO_8859_1);

        assertThat(run(INSTALL)).contains("OK       settings: brokerName=eu-1");
    }

    @Test
    void listOfListenersKeepsItsLinksAndPermissions() {
        run("rm -f hard own; echo com.example.Own >own; ln own hard; chmod 640 own");
        run("mkdir -p mq/conf/META-INF/service; ln -s $PWD/own " + LISTENERS + "; " + INSTALL);

        assertThat(run("stat -c %h:%a own; cat hard")).contains("2:640", "io.tidemark");
        assertThat(run("cat own")).isEqualTo("io.tidemark.broker.TidemarkPlugin\ncom.example.Own");
        assertThat(run(INSTALL + " --undo >/dev/null; cat own")).isEqualTo("com.example.Own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "com.example.Own\nio.tidemark.broker.TidemarkPlugin\n"})
    void plugInBecomesTheFirstListener(String listeners) throws IOException {
        run("mkdir -p mq/conf/META-INF/service");
        Files.writeString(directory.resolve(LISTENERS), listeners);

        run(INSTALL);

        assertThat(run("head -n 1 " + LISTENERS)).isEqualTo("io.tidemark.broker.TidemarkPlugin");
    }

    @Test
    void undoKeepsTheJarForABrokerInAnEditedList() {
        run("cp mq/conf/{broker,slave}.conf; " + INSTALL + "; " + INSTALL.replace("broker.conf", "slave.conf"));
        run("printf 'conf/broker.conf\\r\\nconf/slave.conf' >mq/conf/tidemark/used-by");

        assertThat(run(INSTALL + " --undo; ls mq/lib")).contains("stays for conf/slave.conf", "tidemark-broker");
    }

    /**
     * A step is a replica with a mode or "undo", or "old" with the replicas for which release 0.9.0 has installed the full mode. After each
     * step, only its replica may have changed.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "slave full, broker observe, slave undo, broker full, slave observe, broker undo, slave undo",
                "broker full, other observe, slave full, broker undo, other undo, broker observe, slave undo",
                "old broker slave, slave undo, broker observe, slave full, broker undo, slave undo",
                "old broker slave other, broker observe, other undo, slave undo",
                "old broker, slave observe, broker undo"
            })
    @Tag("slow")
    void aStepForOneReplicaChangesNoOther(String steps) {
        addSlave();
        run("printf '%s\\n' brokerName=eu-2 listenPort=12911 >mq/conf/other.conf");
        Map<String, String> expected = modes();
        for (String step : steps.split(", ", -1)) {
            String[] words = step.split(" ", -1);
            if (words[0].equals("old")) {
                installAsOldRelease(step.substring("old ".length()));
                expected = modes();
                continue;
            }
            boolean isUndo = words[1].equals("undo");
            run(INSTALL.replace("broker.conf", words[0] + ".conf") + (isUndo ? " --undo" : " --mode " + words[1]));
            expected.put(words[0], isUndo ? "off" : words[1]);

            assertThat(modes()).as(step).isEqualTo(expected);
        }
    }

    @Test
    void undoKeepsThePlugInOfARunningMasterThatAnOldInstallationCovered() throws IOException {
        addSlave();
        installAsOldRelease("slave");
        startBroker("mq", "-c mq/conf/broker.conf 4<" + run("echo mq/lib/tidemark-broker*.jar"));

        run(INSTALL.replace("broker.conf", "slave.conf") + " --undo");

        assertThat(List.of(modeOf("broker"), modeOf("slave"))).containsExactly("full", "off");
        assertThat(run(INSTALL + " --undo; ls mq/lib")).doesNotContain("tidemark-broker");
    }

    @Test
    void undoReplacesAJarThatWouldIgnoreIt() {
        addSlave();
        installAsOldRelease("broker slave");
        run("echo old >mq/lib/tidemark-broker*.jar");

        assertThat(run(NO_JAVA + INSTALL.replace("broker.conf", "slave.conf") + " --undo --name eu-1"))
                .contains("gets the new jar");
        assertThat(List.of(modeOf("broker"), modeOf("slave"))).containsExactly("full", "off");
    }

    @Test
    void undoKeepsThePlugInOfABrokerThatWasInstalledByHand() {
        run(INSTALL + "; echo brokerName=eu-2 >mq/conf/other.conf");
        run("echo tidemarkServers=127.0.0.1:" + port + " >mq/conf/tidemark/eu-2.conf");

        run(INSTALL + " --undo");

        assertThat(List.of(modeOf("broker"), modeOf("other"))).containsExactly("off", "full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mv", "cp"})
    void brokerKeepsThePlugInWithItsFileInAnotherPlace(String command) {
        run(INSTALL + " --mode full; " + command + " mq/conf/{broker,next}.conf");

        assertThat(modeOf("next")).isEqualTo("full");
    }

    private void addSlave() {
        run("printf '%s\\n' brokerName=eu-1 listenPort=11911 storePathRootDir=/other >mq/conf/slave.conf");
    }

    /** Leaves the files of release 0.9.0, which has one settings file for each brokerName. */
    private void installAsOldRelease(String replicas) {
        run(INSTALL + " --mode full; cd mq/conf/tidemark; sed -i '/^#/d' eu-1.conf");
        run("cd mq/conf/tidemark; printf 'conf/%s.conf\\n' " + replicas + " >used-by");
        run("cd mq/conf/tidemark; ! grep -q other used-by || cp eu-1.conf eu-2.conf");
    }

    private Map<String, String> modes() {
        return Stream.of("broker", "slave", "other")
                .collect(toMap(replica -> replica, this::modeOf, (first, second) -> first, HashMap::new));
    }

    /** Returns the mode in which a replica would start, as the installed jar's test of the settings sees it. */
    private String modeOf(String replica) {
        String test = run("jar=$(echo mq/lib/tidemark-broker*.jar); [[ -e $jar ]] || { echo no jar; exit; }; '"
                + System.getProperty("java.home") + "/bin/java' -jar $jar mq/conf/" + replica + ".conf || true");
        return test.equals("no jar") || test.contains("the plug-in does nothing")
                ? "off"
                : test.replaceFirst("(?s).*settings: brokerName=\\S+ (\\w+) mode.*", "$1");
    }

    @Test
    void logOfTheJvmDoesNotDisturbThePlan() {
        assertThat(run("export JAVA_TOOL_OPTIONS=-XX:+PrintCommandLineFlags; " + INSTALL))
                .contains("in observe mode");
    }

    @Test
    void hostWithoutJavaGetsTheSameFiles() throws IOException {
        run("mkdir -p mq/conf/META-INF/service; echo com.example.Own >" + LISTENERS);
        String before = run(CONTENTS);
        run(WITHOUT_USER + " --mode full");
        String installed = run(CONTENTS);

        run(NO_JAVA + WITHOUT_USER + " --undo");
        assertThat(run(CONTENTS)).isEqualTo(before);
        assertThat(run(NO_JAVA + "! " + INSTALL)).contains("needs --name", "Nothing was changed");
        assertThat(run(NO_JAVA + INSTALL + " --name eu-1 --mode full; " + INSTALL + " --name eu-1"))
                .contains("no usable Java", "in full mode");
        assertThat(run(CONTENTS)).isEqualTo(installed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "ca.crt", "eu-1.conf", "site", "used-by"})
    void fileThatCannotBeReplacedLeavesAllAsTheyWere(String name) {
        String before = run(CONTENTS);
        String failing = withStandIn("mv", "[[ $* != *" + name + ".tidemark-new* ]] || exit 1");

        assertThat(run(failing + "! " + INSTALL)).contains(name, "Nothing was changed");
        assertThat(run(CONTENTS)).isEqualTo(before);
    }

    @Test
    void signalDoesNotStopTheReplacementHalfway() {
        run(withStandIn("mv", "kill $PPID") + INSTALL);

        assertThat(run("ls mq/lib mq/conf/tidemark; cat mq/conf/tidemark/eu-1.conf"))
                .contains("tidemark-broker", "secret", "ca.crt", "tidemarkServers");
    }

    /** Leaves more and more free pages, so that one attempt fails while it overwrites the file. */
    @Test
    void fullDiskDoesNotCutAFileWithTwoLinks() throws IOException {
        String inNamespace = "unshare --map-root-user --mount ";
        assumeTrue(
                run(inNamespace + "mount -t tmpfs tmpfs store 2>/dev/null || echo no")
                        .isEmpty(),
                "cannot mount in a namespace");
        Files.writeString(directory.resolve("original"), "#" + "-".repeat(4080) + "\n");
        Files.writeString(directory.resolve("attempts"), """
                cp mq/conf/broker.conf settings
                for pages in {8..16}; do
                    mount -t tmpfs -o nr_blocks=$pages tmpfs mq/conf
                    cp settings mq/conf/broker.conf
                    install -D original mq/conf/second
                    mkdir -p mq/conf/META-INF/service
                    ln mq/conf/second %s
                    if %s >/dev/null 2>&1; then echo installed && exit; fi
                    cmp original mq/conf/second
                done
                """.formatted(LISTENERS, INSTALL));

        assertThat(run(inNamespace + "bash -e attempts")).isEqualTo("installed");
    }

    @Test
    void numberThatIsNoUserIdIsRefused() {
        assertThat(run("! " + WITHOUT_USER + " --user 99999999999")).contains("there is no user 99999999999");
    }

    /** Returns commands that put a program on the PATH that runs a line first, and then the real program. */
    private static String withStandIn(String program, String line) {
        run(
                ("mkdir -p stand-ins; printf '%%s\\n' \"#!$BASH\" '%2$s' \"exec $(command -v %1$s) \"'\"$@\"' >stand-ins/%1$s;"
                                + " chmod +x stand-ins/%1$s")
                        .formatted(program, line));
        return "PATH=$PWD/stand-ins:$PATH; ";
    }

    /** Starts a process that looks like a broker in /proc: its name, its arguments and its open jar. */
    private void startBroker(String home, String arguments) throws IOException {
        String command = "exec ./java idle org.apache.rocketmq.broker.BrokerStartup %s 3<%s/lib/rocketmq-broker-5.jar"
                .formatted(arguments, home);
        Process broker = new ProcessBuilder("bash", "-c", command)
                .directory(directory.toFile())
                .start();
        brokers.add(broker);
        assertThat(broker.getInputStream().read()).isEqualTo('\n');
    }

    private static void assumeRoot() {
        assumeTrue(run("id -u").equals("0"), "only root can install for another user");
    }

    private static String run(String commands) {
        return EndedProgram.in(directory, List.of("bash", "-ec", commands)).requireSuccess();
    }
}
