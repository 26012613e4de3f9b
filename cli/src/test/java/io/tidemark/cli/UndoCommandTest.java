package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms.Reach;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RequestCode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndoCommandTest {

    private static final long TIME = 1_767_225_600_000L;

    @AutoClose
    private final TableNode node = new TableNode()
            .with("", "orders", "billing", 0, 10)
            .with("", "orders", "billing", 1, 25)
            .with("", "orders", "billing", 2, 30)
            .with("", "orders", "billing", 4, 99);

    private static Change change(int queueId, long before, long after) {
        return new Change("", "orders", "billing", queueId, before, after);
    }

    private static Event event(long revision, String kind, List<Change> changes) {
        return new Event(revision, TIME, kind, "ops", "127.0.0.1", "bad\u001b[2J", 7, 0, changes.size(), changes);
    }

    private void recorded(boolean complete, Event... events) {
        node.serves(
                RequestCode.READ_OPERATION, request -> new EventsBody(List.of(events), TIME, complete, "").encode());
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(List.of(), TIME, true, "").encode());
    }

    /** Queue 0 is written twice, 1 moves on afterwards, 2 is created, 3 is deleted, and 4 is written unchanged. */
    private void recordedInTwoBatches(boolean complete) {
        recorded(
                complete,
                event(50, "IMPORT", List.of(change(0, 100, 5), change(1, 200, 20), change(4, 40, 40))),
                event(52, "IMPORT", List.of(change(0, 6, 10), change(2, -1, 30), change(3, 300, -1))));
    }

    @Test
    void thePlanCoversAllBatchesAndMarksWhatHasMovedSince() {
        recordedInTwoBatches(true);

        CommandRun plan = node.run("undo 52 --explain");

        assertThat(plan.rows())
                .containsExactly(
                        "BROKER TOPIC GROUP QUEUE ID FROM TO DIFFERENCE BACKWARDS WRITTEN MOVED SINCE",
                        "- orders billing 0 10 100 90 no 10 no",
                        "- orders billing 1 25 200 175 no 20 yes",
                        "- orders billing 2 30 - - no 30 no",
                        "- orders billing 3 - 300 - no - no");
        assertThat(plan.err())
                .contains(
                        "import at revisions 50 to 52 (2 batches)",
                        "by ops from 127.0.0.1. Its reason: bad\\u001b[2J",
                        "Moved since that change: 1 position (orders@billing queue 1)",
                        "This ends the replay of 265 messages",
                        "Add --execute")
                .doesNotContain("skips");
        assertThat(node.requests(RequestCode.RESTORE_OFFSETS)).isZero();
    }

    @Test
    void onlyTheUndoOfASkipSaysThatItsRepeatsAreUnread() {
        recorded(true, event(50, "RESET", List.of(change(4, 50, 5))));
        assertThat(node.run("undo 50 --explain").err())
                .contains("repeats 49 messages")
                .doesNotContain("not read yet");

        recorded(true, event(50, "RESET", List.of(change(4, 50, 90))));
        assertThat(node.run("undo 50 --explain").err()).contains("repeats 49 messages", "not read yet");
    }

    @Test
    void restoresTheOldOffsetsAndPrintsItsOwnUndo() {
        recordedInTwoBatches(true);

        CommandRun result = node.run("undo 50 --reason mistake --execute");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(IntStream.range(0, 5).mapToObj(queue -> node.offset("", "orders", "billing", queue)))
                .containsExactly(100L, 200L, null, 300L, 99L);
        assertThat(node.fields(RequestCode.RESTORE_OFFSETS)).singleElement().satisfies(fields -> {
            assertThat(fields.get("undoes")).isEqualTo("50");
            assertThat(fields.get("reason")).isEqualTo("mistake");
        });
        assertThat(result.err()).contains("To undo: tidemark undo 101 --server " + node.address() + "\n");
        assertThat(node.run("undo 50 --execute").err())
                .contains("nothing to change")
                .doesNotContain("has moved");
    }

    @Test
    @Tag("slow")
    void aLargeUndoWaitsForTheHistory() {
        List<Change> deleted = IntStream.range(0, 200_000)
                .mapToObj(i -> new Change("", "t", "g" + i / 100, i % 100, 5, -1))
                .toList();
        recorded(true, event(50, "DELETE", deleted));

        CommandRun result = node.run("undo 50 --execute");

        assertThat(result.exitCode()).as(result.err()).isZero();
        // The other read checks that the undo can be undone.
        assertThat(node.requests(RequestCode.READ_HISTORY)).isEqualTo(2);
    }

    @Test
    void anUndoOnAnObservingBrokerIsRejected() {
        recordedInTwoBatches(true);
        node.objects("broker-a only observes");

        assertThat(node.run("undo 50").err()).contains("Nothing was changed: broker-a only observes");
        assertThat(node.run("undo 50 --execute").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.requests(RequestCode.RESTORE_OFFSETS)).isZero();
    }

    @Test
    void skipMovedKeepsAConsumersProgress() {
        recordedInTwoBatches(true);

        assertThat(node.run("undo 50 --skip-moved --execute").err()).contains("Restored 3 positions");
        assertThat(node.offset("", "orders", "billing", 1)).isEqualTo(25);
    }

    @Test
    void anIncompleteHistoryNeedsConsent() {
        recordedInTwoBatches(false);

        assertThat(node.run("undo 50").err()).contains("Nothing was changed", "history is incomplete");
        assertThat(node.run("undo 50 --execute").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(node.requests(RequestCode.RESTORE_OFFSETS)).isZero();
        assertThat(node.run("undo 50 --allow-incomplete --execute").err())
                .contains("Warning: the history", "Restored 4");
    }

    @Test
    void aPartlyRecordedChangeNeedsConsent() {
        recorded(true, new Event(50, TIME, "DELETE", "", "", "", 0, 0, 9, List.of(change(3, 300, -1))));

        CommandRun result = node.run("undo 50 --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("9 positions, but the history has only 1");
    }

    @Test
    void anUndoThatFitsOneLogEntryIsAtomic() {
        recorded(
                true,
                event(
                        50,
                        "DELETE",
                        IntStream.range(10, 1_510)
                                .mapToObj(queue -> change(queue, 7, -1))
                                .toList()));

        assertThat(node.run("undo 50 --execute").err()).contains("Restored 1,500 positions");
        assertThat(node.requests(RequestCode.RESTORE_OFFSETS)).isOne();
    }

    @Test
    void anInterruptedUndoReportsItsProgressAndCanBeRunAgain() {
        // 2,000 rows with such long names fill a batch.
        List<Change> deleted = IntStream.range(1_000, 3_500)
                .mapToObj(topic -> new Change("b".repeat(100), "t".repeat(116) + topic, "g".repeat(238), 0, 7, -1))
                .toList();
        recorded(true, event(50, "DELETE", deleted));
        node.fail(RequestCode.RESTORE_OFFSETS, 1, ErrorKind.NO_SPACE);

        CommandRun interrupted = node.run("undo 50 --execute");
        node.recover();
        CommandRun rest = node.run("undo 50 --execute");

        assertThat(interrupted.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(interrupted.err()).contains("2,000 of 2,500 positions", "tidemark undo 101");
        assertThat(rest.err()).contains("Restored 500 positions").doesNotContain("Moved since");
        List<ExtFields> batches = node.fields(RequestCode.RESTORE_OFFSETS);
        assertThat(batches.get(1).get("operation")).isEqualTo(batches.get(0).require("operation"));
    }

    @ParameterizedTest
    @CsvSource({"REWIND, could skip messages", "CLAIM, changed a claim", "BOOKMARK, changed a bookmark"})
    void otherEventsCannotBeUndone(String kind, String cause) {
        recorded(true, event(50, kind, List.of(change(0, 100, 10))));

        CommandRun result = node.run("undo 50 --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains(cause);
    }

    @Test
    void aChangePrintsItsUndoOnlyIfTheClusterKeepsHistory() {
        String reset = "offsets reset --group billing --topic orders --shift -1 --reason replay --execute";
        assertThat(node.run(reset).err())
                .contains("'tidemark undo' will not work", "Reset at")
                .doesNotContain("To undo");

        recorded(true);

        assertThat(node.run(reset).err()).contains("To undo: tidemark undo 102");
        assertThat(node.fields(RequestCode.RESET_OFFSETS)).allMatch(fields -> "replay".equals(fields.get("reason")));
    }

    @Test
    void thePrintedCommandQuotesConnectionOptionsForTheShell() {
        recorded(true);
        String servers = node.address() + ";" + node.address();

        assertThat(CommandRun.run("groups delete billing --execute --server " + servers)
                        .err())
                .contains("To undo: tidemark undo 101 --server '" + servers + "'\n");
    }

    @Test
    void theCheckNamesTheRevisionAndMustReachEveryBrokerUnlessOneIsChosen() {
        recordedInTwoBatches(true);

        node.run("undo 52");
        node.run("undo 52 --broker " + TableNode.BROKER);

        assertThat(node.fields(RequestCode.CHECK_CHANGE))
                .map(AuthorHeader::from)
                .extracting(
                        AuthorHeader::undoes,
                        header -> header.terms().reach(),
                        header -> header.terms().asOfMillis())
                .containsExactly(tuple(52L, Reach.TOPICS, TIME), tuple(52L, Reach.UNSTATED, TIME));
        assertThat(node.run("undo 52 --broker broker-x").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void aChangeThatIsNotFoundNamesAGapOnlyIfThereIsOne() {
        recorded(false);
        assertThat(node.run("undo 50").err()).contains("no change at revision 50, where the history has a gap");

        node.fail(RequestCode.READ_OPERATION, 0, ErrorKind.NOT_FOUND);
        assertThat(node.run("undo 50").err()).contains("ordinary commit").doesNotContain("gap");
    }

    @Test
    void aScriptGetsTheRevisionOfTheUndo() {
        recordedInTwoBatches(true);

        assertThat(node.run("undo 52 --execute -o json").outcomes()).hasSize(4).containsOnly("101 applied");
    }
}
