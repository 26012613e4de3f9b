package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.RequestCode;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupsCommandTest {

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("", "refunds", "billing", 0, 7)
            .with("broker-b", "orders", "billing", 0, 50)
            .with("", "orders", "audit", 0, 1);

    @Test
    void listShowsEveryGroupWithItsCounts() {
        assertThat(command("list").rows())
                .map(row -> row.split(" ", -1)[0])
                .containsExactly("GROUP", "audit", "billing");
        assertThat(command("list --output csv").out())
                .containsSubsequence(
                        "group,topics,positions,brokers,moved,committed,",
                        "\naudit,1,1,1,2026-01-01T00:00:00Z,2026-01-01T00:00:01Z,",
                        "\nbilling,2,3,2,2026-01-01T00:00:00Z,2026-01-01T00:00:01Z,");
    }

    @Test
    void listOfAnEmptyTableIsEmptyInEveryFormat() {
        command("delete billing --execute");
        command("delete audit --execute");

        assertThat(command("list").rows()).singleElement().asString().startsWith("GROUP ");
        assertThat(command("list --output csv").out())
                .startsWith("group,topics,")
                .hasLineCount(1);
        assertThat(command("list --output json").out()).isEqualTo("[]\n");
    }

    @Test
    void describeShowsThePositionsOfAllBrokers() {
        assertThat(command("describe billing -o wide").rows())
                .containsExactly(
                        "BROKER TOPIC GROUP QUEUE ID OFFSET HELD MOVED COMMITTED REVISION",
                        "- orders billing 0 100 no 2026-01-01T00:00:00Z 2026-01-01T00:00:01Z 100",
                        "broker-b orders billing 0 50 no 2026-01-01T00:00:00Z 2026-01-01T00:00:01Z 100",
                        "- refunds billing 0 7 no 2026-01-01T00:00:00Z 2026-01-01T00:00:01Z 100");
    }

    @Test
    void describeOfAnUnknownGroupIsNotFound() {
        CommandRun result = command("describe nobody");

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("no group nobody");
    }

    @Test
    void deleteTakesAllBrokersAndNoOtherGroup() {
        CommandRun plan = command("delete billing");
        assertThat(plan.err()).contains("3 positions: 3 deleted").contains("Nothing was changed");
        assertThat(node.requests(RequestCode.DELETE_OFFSETS)).isZero();

        CommandRun result = command("delete billing --execute");
        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("Deleted 3 positions");
        assertThat(node.table()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups delete biling",
                "groups delete biling --execute",
                "offsets delete -g biling --execute",
                "offsets delete -g billing -t ordres --execute",
                "offsets delete -t ordres --all-brokers --execute",
                "offsets delete -g billing -b brokr-b --execute"
            })
    void aDeleteWithAMistypedNameIsNotFound(String line) {
        CommandRun result = node.run(line);

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("there is no such position");
        assertThat(node.requests(RequestCode.DELETE_OFFSETS)).isZero();
    }

    @Test
    void aGroupWithoutPositionsCanBeDeletedForItsClaims() {
        assertThat(command("delete nobody --even-if-empty").err()).contains("removes its claims", "Add --execute");
        assertThat(node.requests(RequestCode.DELETE_OFFSETS)).isZero();

        assertThat(command("delete nobody --even-if-empty --execute").exitCode())
                .isZero();
        assertThat(node.requests(RequestCode.DELETE_OFFSETS)).isOne();
    }

    @Test
    void cloneShowsTheTargetGroupsNewOffsets() {
        Map<?, ?> before = node.table();
        CommandRun plan = command("clone billing audit");

        assertThat(plan.rows())
                .containsExactly(
                        "BROKER TOPIC GROUP QUEUE ID FROM TO DIFFERENCE BACKWARDS",
                        "- orders audit 0 1 100 99 no",
                        "broker-b orders audit 0 - 50 - no",
                        "- refunds audit 0 - 7 - no");
        assertThat(node.table()).isEqualTo(before);

        node.with("", "orders", "audit", 9, 5).with("", "%RETRY%billing", "billing", 0, 3);
        CommandRun result = command("clone billing audit --topic orders --execute");
        assertThat(result.rows()).contains("- orders audit 9 5 - - no");
        assertThat(result.err()).contains("Set 2 positions at revision 101");
        assertThat(node.offset("", "orders", "audit", 0)).isEqualTo(100);
        assertThat(node.offset("broker-b", "orders", "audit", 0)).isEqualTo(50);
        assertThat(node.offset("", "refunds", "audit", 0)).isNull();
        assertThat(node.offset("", "orders", "audit", 9)).isNull();

        command("clone billing new --execute");
        assertThat(command("describe new").rows()).hasSize(4).noneMatch(row -> row.contains("RETRY"));
    }

    @Test
    void cloneOfARunningGroupReportsTheStoredOffsets() {
        node.beforeClone(() -> node.with("", "refunds", "billing", 0, 16));

        CommandRun result = command("clone billing audit --topic refunds --execute --output json");

        assertThat(node.offset("", "refunds", "audit", 0)).isEqualTo(16);
        assertThat(result.out()).contains("\"to\":16,");
        assertThat(result.err()).contains("refunds@audit queue 0 is at 16");
    }

    @Test
    void cloneOfAnUnknownGroupIsNotFound() {
        assertThat(command("clone nobody audit --execute").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(node.requests(RequestCode.CLONE_GROUP)).isZero();
    }

    private CommandRun command(String words) {
        return node.run("groups " + words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups describe biling",
                "groups delete biling",
                "groups clone biling x",
                "offsets get -g biling",
                "offsets reset -g biling --all-topics --shift 1"
            })
    void aMistypedGroupGetsASuggestion(String line) {
        assertThat(node.run(line).err()).containsOnlyOnce("Did you mean the group billing?");
    }

    @Test
    void helpHasTheCommandsOwnOptionsBeforeTheConnections() {
        assertThat(CommandRun.run("groups list --help").out())
                .containsSubsequence("--status", "--watch", "Connection options:", "--access-key", "--server");
    }
}
