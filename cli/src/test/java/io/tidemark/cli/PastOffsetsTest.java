package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.SamplesBody;
import io.tidemark.core.protocol.SamplesBody.Sample;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that read a group's history: {@code offsets history}, {@code --as-of} and bookmarks. */
class PastOffsetsTest {

    private static final long TIME = 1_767_225_600_000L;
    private static final String RESET = "offsets reset --group billing --all-topics --as-of 90m ago";

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 100)
            .with("broker-b", "orders", "billing", 0, 200)
            .with("", "newer", "billing", 0, 300);

    private void recorded(boolean complete) {
        List<Sample> samples = List.of(
                new Sample("", "orders", 0, 10, 40, TIME, ""),
                new Sample("broker-b", "orders", 0, 20, 41, TIME + 1_000, ""),
                new Sample("", "removed", 0, -1, 42, TIME, ""));
        node.serves(RequestCode.READ_AS_OF, request -> new SamplesBody(samples, TIME, complete, "").encode());
    }

    @Test
    void getShowsEachPastOffsetWithItsOwnTime() {
        recorded(true);

        CommandRun result = node.run("offsets get --group billing --as-of 2026-01-01T08:05:00+08:00");

        assertThat(result.rows())
                .containsExactly(
                        "BROKER TOPIC GROUP QUEUE ID OFFSET TIME",
                        "- orders billing 0 10 2026-01-01T00:00:00Z",
                        "broker-b orders billing 0 20 2026-01-01T00:00:01Z");
        assertThat(node.fields(RequestCode.READ_AS_OF).get(0).requireLong("timeMillis"))
                .isEqualTo(TIME + 300_000);
        assertThat(node.run("offsets get --group billing --topic newer --as-of 50")
                        .exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void aDateAndItsTimeOfDayNeedNoQuotes() {
        recorded(true);

        node.run("offsets get --group billing --as-of 2026/01/01 08:05+08");

        assertThat(node.fields(RequestCode.READ_AS_OF).get(0).requireLong("timeMillis"))
                .isEqualTo(TIME + 300_000);
    }

    @Test
    void aRevisionThatDoesNotExistYetIsRejected() {
        recorded(true);

        CommandRun result = node.run("offsets get --group billing --as-of 20260101");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("no revision 20260101; the cluster is at revision 100");
    }

    @Test
    void resetCoversAllBrokersAndNamesThePositionsThatItLeaves() {
        recorded(true);

        CommandRun result = node.run(RESET + " --execute");

        assertThat(result.err()).contains("Left out", "newer@billing queue 0");
        assertThat(node.table().values()).containsExactlyInAnyOrder(10L, 20L, 300L);
    }

    @ParameterizedTest
    @CsvSource({"--as-of 90m ago, true", "--as-of 50, true", "--shift -5, true", "--to-offset 5, false"})
    void aPlanSaysIfItsTargetsMayDifferLater(String target, boolean mayDiffer) {
        recorded(true);
        String reset = "offsets reset --group billing --all-topics --explain " + target;

        assertThat(node.run(reset).err().contains("may differ")).isEqualTo(mayDiffer);
        assertThat(node.run(reset + " --execute").err()).contains("Reset at").doesNotContain("may differ");
    }

    @Test
    void anIncompleteHistoryIsNeverUsedSilently() {
        recorded(false);

        CommandRun read = node.run("offsets get --group billing --as-of 50");
        assertThat(read.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(read.err()).contains("history is incomplete as of revision 50");
        assertThat(node.run(RESET).err())
                .contains("Nothing was changed", "history is incomplete", "--allow-incomplete");
        assertThat(node.run(RESET + " --execute").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.requests(RequestCode.RESET_OFFSETS)).isZero();
        assertThat(node.run(RESET + " --allow-incomplete --execute").err())
                .contains("Warning: the history", "Reset at");
    }

    @Test
    void singleGroupAccountMustNameItsGroupWithABookmark() {
        node.fail(RequestCode.LIST_BOOKMARKS, 0, ErrorKind.NO_PERMISSION);

        assertThat(node.run("offsets reset --to-bookmark start").err()).contains("Add --group");
        assertThat(node.run("bookmarks list").err()).contains("Add --group");
        assertThat(node.run("bookmarks list --group billing").err()).doesNotContain("Add --group");
    }

    @Test
    void historyReportsAFilterThatMatchesNothing() {
        EventsBody.Change change = new EventsBody.Change("", "orders", "billing", 0, 100, 0);
        List<EventsBody.Event> events =
                List.of(new EventsBody.Event(60, TIME, "RESET", "", "", "", 7, 0, 1, List.of(change)));
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(events, TIME, true, "").encode());

        assertThat(node.run("offsets history --group billing").err()).isEmpty();
        assertThat(node.run("offsets history --group billing --broker broker-b").err())
                .contains("No such change of billing");
    }

    @Test
    void historyKeepsAReasonInertInTablesAndCsv() {
        EventsBody.Change change = new EventsBody.Change("", "orders", "billing", 0, 100, -1);
        List<EventsBody.Event> events = List.of(
                new EventsBody.Event(60, TIME, "UNDO", "ops", "127.0.0.1", "=1+1\n回放", 7, 50, 1, List.of(change)),
                new EventsBody.Event(40, TIME, "CLAIM", "", "", "", 0, 0, 0, List.of()));
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(events, TIME, false, "").encode());
        String history = "offsets history --group billing --since 2h";

        CommandRun table = node.run(history + " -o wide");

        assertThat(table.rows())
                .containsExactly(
                        "REVISION TIME KIND BROKER TOPIC QUEUE ID FROM TO ACCOUNT ADDRESS UNDOES SUBJECT REASON",
                        "60 2026-01-01T00:00:00Z undo - orders 0 100 - ops 127.0.0.1 50 - =1+1\\n回放",
                        "40 2026-01-01T00:00:00Z claim - - - - - - - - - -");
        assertThat(table.err()).contains("history is incomplete");
        assertThat(node.run(history + " -o csv").out()).contains(",50,,'=1+1\\n回放\n");
        assertThat(node.run(history + " -o json").out()).contains("\"reason\":\"=1+1\\n回放\"");
    }

    @ParameterizedTest
    @CsvSource({"2, true", "70000, false"})
    void allGroupsOfABrokerAreResetAsOneOperation(int groups, boolean atomic) {
        List<Sample> samples = new ArrayList<>(List.of(new Sample("", "orders", 0, 10, 40, TIME, "billing")));
        for (int i = 0; i < groups; i++) {
            samples.add(new Sample("broker-b", "orders", 0, 20, 40, TIME, "g" + i));
        }
        node.serves(RequestCode.READ_AS_OF, request -> new SamplesBody(samples, TIME, true, "").encode());

        CommandRun result = node.run("offsets reset --all-groups --broker broker-b --as-of 50 --execute");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(node.size()).isEqualTo(3 + groups);
        assertThat(node.offset("broker-b", "orders", "g1", 0)).isEqualTo(20);
        assertThat(node.offset("", "orders", "billing", 0)).isEqualTo(100);
        assertThat(node.requests(RequestCode.RESET_OFFSETS) == 1).isEqualTo(atomic);
        assertThat(node.fields(RequestCode.RESET_OFFSETS).stream()
                        .map(fields -> fields.require("operation"))
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "--topic orders --as-of 50, --group or --all-groups is missing",
        "--all-groups --as-of 50, needs --topic or --broker",
        "--all-groups --topic orders --to-latest, needs --as-of",
        "--all-groups --group billing --topic orders --as-of 50, mutually exclusive"
    })
    void allGroupsMustBeAskedForAndLimited(String options, String problem) {
        CommandRun result = node.run("offsets reset " + options);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains(problem);
    }

    private void removedOnBrokerB(String kind, String reason) {
        recorded(true);
        List<EventsBody.Change> changes = List.of(new EventsBody.Change("broker-b", "orders", "audit", 0, 30, -1));
        List<EventsBody.Event> events =
                List.of(new EventsBody.Event(60, TIME + 60_000, kind, "", "", reason, 7, 0, 1, changes));
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(events, TIME, true, "").encode());
    }

    @ParameterizedTest
    @CsvSource({"59", "2026-01-01T00:00:59Z"})
    void offsetsFromBeforeATopicsDeletionAreShownWithAWarningAndLeftOutOfCsv(String point) {
        removedOnBrokerB("REWIND", "topic deleted at the broker");

        String cause = "the topic orders was deleted on broker-b at 2026-01-01T00:01:00Z (revision 60)";

        CommandRun csv = node.run("offsets get --group billing --output csv --as-of " + point);

        assertThat(csv.out()).contains(",orders,billing,").doesNotContain("broker-b");
        assertThat(csv.err()).contains("Left out: " + cause);
        assertThat(node.run("offsets get --group billing --as-of " + point).err())
                .contains("Warning: " + cause);
    }

    @ParameterizedTest
    @CsvSource({"REWIND, topic deleted at the broker, 60", "DELETE, group deleted at the broker, 59", "REWIND, '', 59"})
    void anEarlierDeletionOrAnotherRemovalRejectsNothing(String kind, String reason, long revision) {
        removedOnBrokerB(kind, reason);

        node.run("offsets reset --group billing --all-topics --execute --as-of " + revision);

        assertThat(node.table().values()).containsExactlyInAnyOrder(10L, 20L, 300L);
    }
}
