package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.ChangeTerms.Reach;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a command means by a change: which topics it moves, and what it asks the nodes to check. */
class ChangeTermsTest {

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("", "%RETRY%billing", "billing", 0, 20)
            .with("", "%RETRY%billing_orders", "billing", 0, 20)
            .with("", "%DLQ%billing", "billing", 0, 20);

    @TempDir
    Path directory;

    private ChangeTerms checked() {
        return AuthorHeader.from(node.fields(RequestCode.CHECK_CHANGE).get(0)).terms();
    }

    @ParameterizedTest
    @CsvSource({
        "offsets reset -g billing -t orders --to-offset 1, TOPICS",
        "offsets reset -g billing --all-topics --shift -1, GROUPS",
        "offsets reset -g billing --all-topics --shift -1 --broker broker-a, UNSTATED",
        "offsets set -g billing -t orders -q 0 --offset 1, TOPICS",
        "offsets delete -g billing -t orders, TOPICS",
        "offsets delete -g billing --broker broker-a, POSITIONS",
        "groups delete billing, GROUPS",
        "groups clone billing canary -t orders, TOPICS"
    })
    void aChangeWithoutABrokerMustReachAll(String command, Reach reach) {
        assertThat(node.run(command).exitCode()).isZero();
        assertThat(checked().reach()).isEqualTo(reach);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--to-offset 5", "--shift -95"})
    void aReplayOfAllTopicsLeavesTheRetriesAlone(String target) {
        node.run("offsets reset -g billing --all-topics --execute " + target);

        assertThat(node.table().values()).containsExactlyInAnyOrder(5L, 20L, 20L, 20L);
    }

    @Test
    void aRetryTopicMovesIfItIsNamed() {
        node.run("offsets reset -g billing -t %RETRY%billing --to-offset 5 --execute");

        assertThat(node.offset("", "%RETRY%billing", "billing", 0)).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offsets import --allow-backwards", "offsets reset --from-file"})
    void aWholeFileRewindsNoRetries(String command) {
        Path file = directory.resolve("offsets.csv");
        node.run("offsets export " + file);
        node.with("", "orders", "billing", 0, 300).with("", "%RETRY%billing", "billing", 0, 30);

        assertThat(node.run(command + " " + file + " --whole-file --execute").exitCode())
                .isZero();

        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(100);
        assertThat(node.offset("", "%RETRY%billing", "billing", 0)).isEqualTo(30);
    }

    @Test
    void anExportKeepsItsTimeThroughAnEdit() throws IOException {
        Path file = directory.resolve("offsets.csv");
        long before = System.currentTimeMillis();
        node.run("offsets export " + file);
        long after = System.currentTimeMillis();
        Files.writeString(file, Files.readString(file).replace(",100,", ",150,"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(after + 60_000));

        node.run("offsets import " + file);

        assertThat(checked().asOfMillis()).isBetween(before, after);
    }

    @Test
    void anotherFileIsAsOldAsItsLastWrite() throws IOException {
        Path file =
                Files.writeString(directory.resolve("to.csv"), "topic,group,queueId,offset\norders,billing,0,150\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(7_000));

        node.run("offsets import " + file + " --risk-skips-or-repeats");

        assertThat(checked()).isEqualTo(ChangeTerms.NONE.risking().asOf(7_000));
    }

    @Test
    void theCheckOfACloneNamesItsSource() {
        node.run("groups clone billing canary");

        assertThat(node.fields(RequestCode.CHECK_CHANGE).get(0).get("srcGroup")).isEqualTo("billing");
    }
}
