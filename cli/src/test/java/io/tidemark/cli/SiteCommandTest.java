package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of a node's install script. The scenarios of the package {@code site} run that script. */
class SiteCommandTest {

    private static final CommandRun PASSED = new CommandRun(0, "", "");

    @TempDir
    Path directory;

    @Test
    void restartPassesIfTheOthersAreAMajority() throws IOException {
        assertThat(restart(voter("n1"), voter("n2"), voter("n3"))).isEqualTo(PASSED);
        assertThat(restart(voter("n1"), voter("n2"), voter("n3"), voter("n4"), down("n5")))
                .isEqualTo(PASSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "reachable": true | "reachable": false | n3 does not respond
        FOLLOWER          | CANDIDATE          | n3 follows no leader
        "behind": 0       | "behind": 1000     | n3 is 1000 entries behind
        OK                | FULL               | n3 cannot write its log
        OK                | STALLED            | n3 cannot write its log
        OK                | NEWER              | n3 cannot write its log
        """)
    void voterThatCannotStoreWritesIsNoHelp(String healthy, String sick, String message) throws IOException {
        assertRefused(
                restart(voter("n1"), voter("n2"), voter("n3").replace(healthy, sick)), "only 1 of the 3", message);
    }

    @Test
    void aNodeOfAnUnsupportedReleaseGetsTheUpgradeStep() throws IOException {
        assertRefused(restart(older("n1", ""), older("n2", ""), older("n3", "")), "Upgrade all nodes to 0.8.0 first");
    }

    @Test
    void nodeWithoutAMajorityToKeepMayRestart() throws IOException {
        assertThat(restart(voter("n1"), learner("n2"))).isEqualTo(PASSED);
        assertThat(restart(learner("n1"), voter("n2"), down("n3"))).isEqualTo(PASSED);
        assertThat(check("{\"node\":\"n1\",\"clusterId\":\"\",\"members\":[]}")).isEqualTo(PASSED);
    }

    @Test
    void learnerThatKnowsNoVoterCannotTell() throws IOException {
        assertRefused(restart(learner("n1"), learner("n2"), learner("n3")), "it reports no voter");
    }

    @Test
    void twoVotersGetAWarningWhileBothAreHealthy() throws IOException {
        CommandRun result = restart(voter("n1"), voter("n2"));

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("stops until n1 is back");
        assertRefused(restart(voter("n1"), down("n2")), "only 0 of the 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "<html>Bad gateway</html>",
                "{\"node\":\"n1\",\"members\":[]}",
                "{\"node\":\"n2\",\"clusterId\":\"\",\"members\":[]}",
                "{\"node\":\"n1\",\"clusterId\":\"c\",\"members\":[]}",
                "{\"node\":\"n1\",\"clusterId\":\"c\",\"members\":[{\"name\":\"n1\"}]}",
                "{\"node\":\"n1\",\"clusterId\":\"c\",\"members\":[{\"na"
            })
    void checkThatCannotTellRefuses(String response) throws IOException {
        assertRefused(check(response), "cannot tell whether the cluster can spare n1", "tidemark cluster status");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "members=old",
                "  members : old # the pilot",
                "members old",
                "members=old,\\\n  older",
                "mem\\\r\n bers=\"old\""
            })
    void onlyTheMembersChangeInAnySpelling(String entry) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            String text = "\357\273\277# \326l\\" + end + "%s" + end + "a=b\\" + end + "members=inside" + end + "c=\\u";

            assertThat(settings(text.formatted(entry), "")).isEqualTo(text.formatted("members=n1=a:1"));
        }
    }

    @Test
    void translatedNodeListensOnAllAddressesExceptThoseChosenByHand() throws IOException {
        String once = settings("members=x\nlistenAddress = tm1\nhttpAddress=tm10\nlistenPort: 7911", "--advertise tm1");

        assertThat(once.lines())
                .containsExactly(
                        "members=n1=a:1",
                        "raftListenAddress=0.0.0.0",
                        "listenAddress=0.0.0.0",
                        "httpAddress=tm10",
                        "listenPort: 7911",
                        "advertisedAddress=tm1:7911");
        assertThat(settings(once, "--advertise tm1")).isEqualTo(once);
        assertThat(settings("members = n1=a:1\n raftListenAddress : b\n", "--advertise tm1"))
                .isEqualTo("members = n1=a:1\n raftListenAddress : b\n");
    }

    @Test
    void valueIsReadAsTheNodeReadsIt() throws IOException {
        Path file = Files.writeString(directory.resolve("n1.conf"), "\uFEFFa = 'b' # c\r\n#d=e\r\n");

        assertThat(run("site get a " + file).out()).isEqualTo("b\n");
        assertThat(run("site get d " + file)).isEqualTo(PASSED);
        assertRefused(run("site get a " + directory.resolve("missing")), "missing");
        assertRefused(run("site settings %1$s %1$s --members-of %1$s".formatted(file)), "has no members");
        assertRefused(run("site get a " + Files.writeString(file, "a=b", UTF_16)), "save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, own", "localhost, own", "192.0.2.1, foreign"})
    void addressIsOwnIfANodeCanListenOnIt(String host, String kind) {
        assertThat(run("site address " + host).out()).isEqualTo(kind + "\n");
    }

    private static void assertRefused(CommandRun result, String... texts) {
        assertThat(result.err()).contains(texts);
        assertThat(result.exitCode()).isOne();
    }

    private static String older(String name, String warning) {
        return """
            {"name": "%s", "role": "FOLLOWER", "voter": true, "reachable": true, "behind": 0, "trouble": ["%s"]}
            """.formatted(name, warning);
    }

    private static String voter(String name) {
        return older(name, "").replace("}", ", \"log\": \"OK\"}");
    }

    private static String down(String name) {
        return voter(name).replace("\"reachable\": true", "\"reachable\": false");
    }

    private static String learner(String name) {
        return voter(name).replace("\"voter\": true", "\"voter\": false").replace("FOLLOWER", "LEARNER");
    }

    private CommandRun restart(String... members) throws IOException {
        return check("{\"node\":\"n1\",\"clusterId\":\"c\",\"members\":[" + String.join(",", members) + "]}");
    }

    private CommandRun check(String response) throws IOException {
        return run("site check-restart n1 " + Files.writeString(directory.resolve("cluster.json"), response));
    }

    private String settings(String text, String options) throws IOException {
        Path site = Files.writeString(directory.resolve("site.conf"), "members=n1=a:1\n");
        Path source = Files.writeString(directory.resolve("source.conf"), text, ISO_8859_1);
        Path target = directory.resolve("target.conf");
        assertThat(run("site settings %s %s --members-of %s %s".formatted(source, target, site, options)))
                .isEqualTo(PASSED);
        return Files.readString(target, ISO_8859_1);
    }
}
