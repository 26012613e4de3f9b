package io.tidemark.dist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/site} and its script for brokers. The scenario site-systemd runs the other scripts. */
class SiteTest {
    private static final String INSTALL = "site/brokers/install mq mq/conf/broker.conf --user $(id -u)";

    private static final String OWN_FILE = "mq/conf/tidemark/*.conf";

    @TempDir
    static Path directory;

    /** An installation connects to the site's nodes, so they are on loopback, where nothing listens on this port. */
    private static int port;

    private final Path conf = directory.resolve("mq/conf/broker.conf");

    @BeforeAll
    static void writeSite() throws IOException {
        port = new FreePorts().nextRange("127.0.0.1", 3);
        run("tar -xzf '" + System.getProperty("tidemark.package") + "' --strip-components=1");
        run("bin/site site --nodes 127.0.0.1 --brokers 'broker-a,eu-*' --port " + port);
    }

    @BeforeEach
    void installRocketMq() {
        run(
                "rm -rf mq; mkdir -p mq/{lib,conf}; touch mq/lib/rocketmq-broker-5.jar; echo brokerName=eu-1 >mq/conf/broker.conf");
    }

    @Test
    void laterRunAddsToTheSiteAndKeepsEveryKey() {
        run(
                "cp -a site more; bin/site more --nodes 127.0.0.1,tm2.example.com --brokers broker-b --accounts alice --renew");

        assertThat(
                        run("for file in site/authority/*.{key,secret,crt}; do cmp -s $file more/${file#*/} || basename $file; done")
                                .lines())
                .containsExactly("n1.crt", "raft-n1.crt");
        assertThat(run("cat more/n1/{n1,accounts}.conf"))
                .contains(
                        "members=n1=127.0.0.1:%1$d,n2=tm2.example.com:%1$d".formatted(port + 1),
                        "alice.*@*=ADMIN",
                        "brokers=broker-a,eu-*,broker-b");
        assertThat(run("openssl verify -CAfile site/n1/ca.crt -verify_hostname tm2.example.com more/n2/n2.crt"))
                .endsWith("OK");
        assertThat(run("find more -perm -004 -o -name '*ca.key' ! -path '*/authority/*'"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new --nodes 10.0.0.1:7911 --brokers a | without a port
        new --nodes 10.0.0.256 --brokers a    | 10.0.0.256
        new --nodes a b --brokers a           | with commas
        new --nodes a                         | needs --nodes and --brokers
        new --nodes a --brokers "a;b"         | a brokerName
        site --accounts monitor               | not for people
        new --renew                           | there is no site at new
        site --rotate nobody                  | one of: broker monitor ops
        site --port 8000                      | already has the port
        docs --nodes a --brokers a            | is not empty
        """)
    void mistakeIsNamedBeforeAnythingIsWritten(String arguments, String message) {
        assertThat(run("! bin/site " + arguments)).contains(message);
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "brokerName = broker-a",
                "brokerName=bro\\\n ker-a\nnamesrvAddr=a:1;\\\ntidemark2:9876\n#\\\nb=c\\\\\n",
                "brokerName=broker-a\r\nbrokerId=0\r\n",
                "# \u00d6\u00f7\nbrokerName: eu-1\na=b\\"
            })
    void brokersSettingsStayIntactAndUndoRestoresEveryByte(String text) throws IOException {
        Files.writeString(conf, text, ISO_8859_1);
        String files = run("find mq | sort");

        run(INSTALL);
        assertThat(settings()).containsEntry("tidemarkMode", "observe");
        run(INSTALL + " --mode full; " + INSTALL);
        assertThat(settings()).containsEntry("tidemarkMode", "full");
        assertThat(run("cat " + OWN_FILE)).containsOnlyOnce("tidemarkServers=127.0.0.1:" + port);
        assertThat(conf).content(ISO_8859_1).isEqualTo(text);

        run(INSTALL + " --undo");
        assertThat(conf).content(ISO_8859_1).isEqualTo(text);
        assertThat(run("find mq | sort")).isEqualTo(files);
    }

    @Test
    void manualsStepsByHandHaveTheSettingsOfTheScript() throws IOException {
        run("cp -a site three; bin/site three --nodes 127.0.0.2,127.0.0.3; " + INSTALL.replace("site/", "three/"));

        String installed = run("grep '=.' " + OWN_FILE).replaceAll("127(\\.0\\.0\\.\\d):" + port, "10$1:7911");

        assertThat(MarkdownPage.read(directory.resolve("docs/using/broker-plugin.md"))
                        .commands())
                .containsSequence(installed.lines().toList());
    }

    @Test
    void earlierInstallationKeepsItsModeAndLosesItsJar() throws IOException {
        Files.writeString(conf, "tidemarkServers=a:1,\\\n  b:1\nbrokerName=broker-a\ntidemarkStrict=true\n");

        String output = run("touch mq/lib/tidemark-broker-0.1.jar; " + INSTALL);

        assertThat(output).contains(run("cd mq/lib; ls tidemark*"));
        assertThat(settings())
                .containsEntry("tidemarkMode", "full")
                .containsEntry("tidemarkServers", "127.0.0.1:" + port);
        assertThat(conf).content().contains("tidemarkStrict=true");
        assertThat(run("ls mq/lib")).containsOnlyOnce("tidemark").doesNotContain("-0.1.jar");
    }

    @Test
    void failedTestWarnsAndLeavesTheInstallationAndItsCommandRepeatsIt() throws IOException {
        String output = run(INSTALL);

        String refusal = "FAILED   127.0.0.1:" + port + ": the connection is refused";
        assertThat(output).containsSubsequence("Installed", "OK       settings", refusal, "WARNING", "Now restart");
        assertThat(settings()).containsKey("tidemarkServers");
        String command = output.lines()
                .filter(line -> line.contains(" -jar "))
                .findFirst()
                .orElseThrow();
        assertThat(run("! " + command)).contains(refusal);
    }

    @Test
    void testRunsAsTheBrokersUser() {
        assumeTrue(run("id -u").equals("0"), "only root can install for another user");
        run("chmod a+x .; echo tidemarkTlsCertificate=$PWD/site/n1/n1.crt >>mq/conf/broker.conf;"
                + " echo tidemarkTlsKey=$PWD/site/n1/n1.key >>mq/conf/broker.conf");

        assertThat(run(INSTALL.replace("$(id -u)", "nobody"))).contains("permission denied", "sudo -u nobody ");
    }

    @Test
    void undoLeavesTheJarToAnotherBrokerInTheSameDirectory() {
        run("cp mq/conf/{broker,slave}.conf; " + INSTALL + "; " + INSTALL.replace("broker.conf", "slave.conf"));

        assertThat(run(INSTALL + " --undo; ls mq/lib mq/conf/tidemark"))
                .contains("slave.conf", "tidemark-broker", "secret");
    }

    @Test
    void brokerThatTheAccountLacksIsRejected() throws IOException {
        Files.writeString(conf, "brokerName=broker-z");

        assertThat(run("! " + INSTALL)).contains("broker-z", "bin/site --brokers");
        assertThat(conf).hasContent("brokerName=broker-z");
    }

    @Test
    void editedListsMayHaveCommentsAndACorrectedAddress() {
        run(
                "cp -a site edited; printf '\\xef\\xbb\\xbf#n2 10.0.0.2\\rn1  10.0.0.9 # moved' >edited/authority/nodes; bin/site edited");

        assertThat(run("grep ^members edited/n1/n1.conf")).isEqualTo("members=n1=10.0.0.9:" + (port + 1));
        assertThat(run("openssl verify -CAfile site/n1/ca.crt -verify_ip 10.0.0.9 edited/n1/n1.crt"))
                .endsWith("OK");
        assertThat(run("echo alice left >>edited/authority/people; ! bin/site edited"))
                .contains("people has 'alice left'");
    }

    @Test
    void scriptReportsNoSuccessForAWrongFileOrMode() {
        assertThat(run("! " + INSTALL + " --undo")).contains("has no plug-in");
        assertThat(run("echo tidemarkMode=obsrve >>mq/conf/broker.conf; ! " + INSTALL))
                .contains("obsrve, expected");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "broker.secret",
                "ca.key ca.crt",
                "n1.key",
                "id",
                "more-accounts.conf",
                "ops.secret generated runs"
            })
    void laterRunNamesALostFileAndWritesNothing(String files) {
        String before = run("rm -rf lost; cp -al site lost; (cd lost/authority; rm " + files + "); " + listing("lost"));

        assertThat(run("! bin/site lost --accounts alice --nodes 10.0.0.2"))
                .contains("lacks " + files.replaceFirst(" .*", ""));
        assertThat(run(listing("lost"))).isEqualTo(before);
    }

    @Test
    void deletedKeyOfANodeOrSecretOfAPersonIsReplacedWithAWarning() {
        run("cp -a site fresh; bin/site fresh --accounts bob; rm fresh/authority/{n1.key,n1.crt,bob.secret}");

        assertThat(run("bin/site fresh")).contains("lacks n1.key, so it gets a new one", "lacks bob.secret, so");
        assertThat(run("rm fresh/authority/raft-n1.key; bin/site fresh --renew; bin/site fresh"))
                .containsOnlyOnce("lacks raft-n1.key");
        run("test -s fresh/operator-bob/bob.secret; openssl verify -CAfile site/n1/ca.crt fresh/n1/n1.crt");
    }

    @Test
    void firstRunWithRenewWarnsAndCreatesTheSite() {
        assertThat(run("bin/site first --nodes 127.0.0.1 --brokers a --renew"))
                .contains("renews nothing", "Created the site");
    }

    @ParameterizedTest
    @ValueSource(strings = {"authority/brokers", "authority/more-accounts.conf", "authority/ops.secret", "n1/n1.conf"})
    void fileInUtf16IsNamed(String file) {
        run("rm -rf wide; cp -a site wide; (cat site/%1$s; echo) | iconv -t UTF-16 >wide/%1$s".formatted(file));

        assertThat(run("! bin/site wide")).contains(file + " is UTF-16");
    }

    @Test
    void settingsWhoseMembersCannotBeUpdatedAreNamed() {
        assertThat(run("cp -a site colon; sed -i s/^members=/members:/ colon/n1/n1.conf; ! bin/site colon"))
                .contains("n1.conf has no line members=");
    }

    @Test
    void nodesSettingsKeepTheirEdits() {
        assertThat(
                        run(
                                "cp -a site tuned; echo positionsMax=9 >>tuned/n1/n1.conf; bin/site tuned --nodes 10.0.0.2; cat tuned/n1/n1.conf"))
                .contains("Updated the site", "positionsMax=9", "members=n1=127.0.0.1:" + (port + 1) + ",n2=");
    }

    @Test
    void removedPersonsSecretsNeverReturn() {
        run("cp -a site staff; bin/site staff --accounts bob");
        String[] secrets = run("cat staff/operator-bob/*.secret").split("\n", -1);

        assertThat(run("sed -i /bob/d staff/authority/people; bin/site staff")).contains("monitor is STILL VALID");
        assertThat(run("! bin/site staff --rotate monitor")).contains("unfinished");
        assertThat(run("bin/site staff --revoke --accounts bob; cat staff/n1/accounts.conf"))
                .contains("bob.secretKey")
                .doesNotContain(secrets);
    }

    @Test
    void settingsOutlastALinkToRocketMqInAnyScript() {
        run("link=$'\\xe6\\xb6\\x88 mq'; ln -s mq \"$link\"; " + INSTALL.replace(" mq ", " \"$link\" ")
                + "; rm \"$link\"");

        assertThat(run("! java -jar mq/lib/tidemark-broker-*.jar mq/conf/broker.conf"))
                .contains("OK       settings");
    }

    @Test
    void olderOrIncompleteDirectoryChangesNothing() {
        run("cp -a site later; bin/site later --rotate broker; " + INSTALL.replace("site/", "later/"));
        String before = run(listing("mq"));

        assertThat(run("! " + INSTALL)).contains("is outdated");
        assertThat(run("cp -a site fork; bin/site fork; bin/site fork; ! " + INSTALL.replace("site/", "fork/")))
                .contains("older copy of the site");
        assertThat(run("rm later/brokers/ca.crt; ! " + INSTALL.replace("site/", "later/") + " --mode full"))
                .contains("ca.crt");
        assertThat(run(listing("mq"))).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*.jar", "broker.secret", "ca.crt", "site.env", "checksums"})
    void truncatedCopyIsNotInstalled(String file) {
        run("mkdir -p cut; cp -a site/brokers cut; truncate -s 20 cut/brokers/" + file);

        assertThat(run("! " + INSTALL.replace("site/", "cut/"))).contains("incomplete or damaged");
    }

    @Test
    void settingsAreReadAsTheBrokerReadsThem() throws IOException {
        Files.writeString(conf, "brokerName=eu-1\ntidemarkMode=\"Full\" # since May\n");
        assertThat(run(INSTALL)).contains("in full mode");

        Files.writeString(conf, "brokerName=eu-1\ntidemarkStrict=yes\n");
        assertThat(run("! " + INSTALL)).contains("invalid tidemarkStrict");

        Files.writeString(conf, "brokerName=eu-1\ntidemarkServers=a:1\ntidemarkmode=observe\n");
        assertThat(run("rm " + OWN_FILE + "; ! " + INSTALL)).contains("misspelt tidemarkMode");

        Files.writeString(conf, "\ufeffbrokerName=eu-1\n");
        assertThat(run("! " + INSTALL)).contains("byte order mark");
    }

    @Test
    void siteOfTheEarlierReleaseLosesARemovedPersonsSecret() {
        run(
                "cp -a site old; bin/site old --accounts bob; rm -r old/{operator-bob,authority/{runs,generated}}; chmod -R a+r old/authority/*");

        assertThat(run("sed -i /bob/d old/authority/people; bin/site old --revoke"))
                .contains("Removed bob", "LOCKS OUT");
        assertThat(run("find old -name bob.secret -o -perm -004")).isEmpty();
    }

    private static String listing(String name) {
        return "find " + name + " -type f -printf '%p %i %s %T@\\n' | sort";
    }

    /** Returns the settings in the plug-in's own file. */
    private Properties settings() throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(run("cat " + OWN_FILE)));
        return settings;
    }

    private static String run(String commands) {
        return EndedProgram.in(directory, List.of("bash", "-ec", commands)).requireSuccess();
    }
}
