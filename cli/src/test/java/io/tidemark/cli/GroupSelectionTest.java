package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that select groups by pattern and by idle time. The group test-2 is running. */
class GroupSelectionTest {
    private static final List<String> GROUPS = List.of("billing", "test-1", "test-2", "test-3");

    @AutoClose
    private final TableNode node = new TableNode();

    GroupSelectionTest() {
        GROUPS.forEach(group -> node.with("", "orders", group, 0, 10).with("broker-b", "orders", group, 0, 20));
        node.serves(
                RequestCode.LIST_GROUP_LAG,
                request -> new GroupLagListBody(
                                GROUPS.stream().map(GroupSelectionTest::summary).toList(), Map.of(), "", 0)
                        .encode());
    }

    private static GroupLagSummary summary(String group) {
        long consumers = group.equals("test-2") ? 1 : 0;
        return new GroupLagSummary(
                group,
                1,
                2,
                2,
                0,
                0,
                GroupStatus.IDLE,
                0L,
                0L,
                0,
                LagSeries.EMPTY,
                null,
                null,
                consumers,
                0L,
                0L,
                0L,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    @Test
    void listShowsTheMatchingGroups() {
        assertThat(node.run("groups list --match b*,*-3 -o csv").out().lines().skip(1))
                .extracting(line -> line.substring(0, line.indexOf(',')))
                .containsExactly("billing", "test-3");
    }

    @Test
    void deletePlansFirstAndLeavesOutARunningGroup() {
        assertThat(node.run("groups delete --match test-* --idle 7d").err())
                .contains("1 group (test-2)", "Selected 2 groups", "4 deleted", "Nothing was changed");
        assertThat(node.fields(RequestCode.LIST_GROUP_LAG)).asString().contains("604800000");
        assertThat(node.size()).isEqualTo(8);

        assertThat(node.run("groups delete --match test-* --execute").err()).contains("Deleted 4 positions");
        assertThat(node.table().keySet())
                .extracting(key -> RowKey.group(key.row()))
                .containsOnly("billing", "test-2");
    }

    @Test
    void resetMovesOnlyTheMatchingGroups() {
        CommandRun result = node.run("offsets reset --match test-? -t orders --all-brokers --shift -5 --execute");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(GROUPS)
                .extracting(group -> node.offset("broker-b", "orders", group, 0))
                .containsExactly(20L, 15L, 15L, 15L);
    }

    @Test
    void aResetByIdleTimeLeavesOutARunningGroup() {
        assertThat(node.run("offsets reset --idle 2m -t orders --all-brokers --shift 5 --execute")
                        .err())
                .contains("1 group (test-2)");
        assertThat(GROUPS)
                .extracting(group -> node.offset("broker-b", "orders", group, 0))
                .containsExactly(25L, 25L, 20L, 25L);
    }

    @ParameterizedTest
    @CsvSource({
        "offsets reset --match test-2 --idle 2m -t orders --all-brokers --shift 1 --execute, 5, Left out",
        "groups delete --match none* --execute, 5, no group matches",
        "groups delete --match b*|t* --execute, 5, separate them with commas",
        "groups delete --idle 1M --execute, 2, minutes or months",
        "offsets reset -g billing -t orders --as-of 1M --execute, 2, minutes or months",
        "offsets reset -g billing -t orders --by-duration 1M2d --execute, 2, minutes or months",
        "groups delete --execute, 2, expected either GROUP",
        "groups delete billing --idle 1d --execute, 2, expected either GROUP",
        "groups delete --match test-.* --execute, 2, is not a pattern",
        "offsets reset --match test-* -g billing -t orders --shift 1 --execute, 2, replace --group"
    })
    void aWrongSelectionChangesNothing(String line, int exitCode, String message) {
        Map<PositionKey, Long> before = node.table();

        CommandRun result = node.run(line);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.err()).contains(message);
        assertThat(node.table()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s;", ";%s,,", "\"%s\"", "'%s' ; '%1$s'", "\u00a0%s "})
    void serversAreAcceptedInEachFormThatABrokerAccepts(String form) {
        CommandRun result =
                CommandRun.run(Map.of("TIDEMARK_SERVERS", String.format(form, node.address())), "groups list");

        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1H30M, 1h30m", "PT1M, 1m", "1M30S, 1m30s", "1MIN, 1m"})
    void thePlanSaysHowItHasReadTheIdleTime(String typed, String read) {
        assertThat(node.run("groups delete --idle " + typed).err()).contains("has moved for " + read + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--idle 20s", "--match b*"})
    void aGroupThatKeepsCommittingTheSameOffsetDirectlyIsRunning(String selection) {
        GroupLagSummary direct = OlderLag.summary(
                "billing",
                1,
                2,
                2,
                1_000,
                System.currentTimeMillis(),
                GroupStatus.IDLE,
                null,
                null,
                2,
                LagSeries.EMPTY);
        node.serves(
                RequestCode.LIST_GROUP_LAG, request -> new GroupLagListBody(List.of(direct), Map.of(), "", 0).encode());
        assertThat(node.run("groups delete --execute " + selection).err()).contains("Left out", "1 group (billing)");
        assertThat(node.size()).isEqualTo(8);
    }
}
