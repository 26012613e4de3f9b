package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RequestCode;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrokersCommandTest {

    private static final String HEADINGS = "BROKER STATE OWNER EPOCH ACTING TOKEN LAST WRITE SKIPPED UNSEEN CHANGES";

    private static final Broker ATTACHED = new Broker("broker-a", true, true, "10.0.0.7:10911", 3, false, 41, 12, 0, 0);
    private static final Broker DETACHED =
            new Broker("broker-b", false, false, "10.0.0.8:10911", 0, true, 57, 90_000, 4, 2);

    @AutoClose
    private final TableNode node = new TableNode();

    private CommandRun command(String words) {
        return node.run("brokers " + words);
    }

    @Test
    void listShowsEveryBrokerInEachFormat() {
        node.lists(ATTACHED, DETACHED);

        CommandRun table = command("list -o wide");
        assertThat(table.rows())
                .containsExactly(
                        HEADINGS + " OBSERVING NOTICE",
                        "broker-a attached 10.0.0.7:10911 3 no 41 12ms 0 0 no -",
                        "broker-b detached 10.0.0.8:10911 0 yes 57 1m30s 4 2 no -");
        assertThat(table.err()).isEmpty();
        assertThat(command("list -o csv").out()).isEqualTo("""
                broker,state,owner,epoch,acting,token,lastWriteAgeMillis,skipped,unseenChanges,observing,noticeKind,notice,noticeAgeMillis
                broker-a,attached,10.0.0.7:10911,3,false,41,12,0,0,false,,,
                broker-b,detached,10.0.0.8:10911,0,true,57,90000,4,2,false,,,
                """);
        assertThat(command("list -o json").out())
                .contains("{\"broker\":\"broker-b\",\"state\":\"detached\",\"owner\":\"10.0.0.8:10911\",\"epoch\":0,"
                        + "\"acting\":true,\"token\":57,\"lastWriteAgeMillis\":90000,\"skipped\":4,\"unseenChanges\":2,"
                        + "\"observing\":false,\"noticeKind\":null,\"notice\":null,\"noticeAgeMillis\":null}");
    }

    @Test
    void theTableHasTheNoticesOfTheLastDayAndOtherFormatsHaveAll() {
        node.lists(
                ATTACHED.withNotice("other-log", "=mount \"it\"", 725_000),
                DETACHED.withNotice("failed", "old", 86_400_001));

        assertThat(command("list -o wide").out().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        HEADINGS + " OBSERVING NOTICE",
                        "broker-a attached 10.0.0.7:10911 3 no 41 12ms 0 0 no other-log",
                        "broker-b detached 10.0.0.8:10911 0 yes 57 1m30s 4 2 no -",
                        "",
                        "broker-a: other-log, 12m5s ago",
                        " =mount \"it\"");
        assertThat(command("list -o csv").out())
                .contains(",other-log,\"'=mount \"\"it\"\"\",725000\n", ",failed,old,86400001\n");
        assertThat(command("list -o json").out())
                .contains("\"noticeKind\":\"failed\",\"notice\":\"old\",\"noticeAgeMillis\":86400001}");
    }

    @Test
    void anObservingBrokerKeepsItsState() {
        node.lists(ATTACHED.withObserving(true), DETACHED);

        assertThat(command("list -o wide").rows())
                .endsWith(
                        "broker-a attached 10.0.0.7:10911 3 no 41 12ms 0 0 yes -",
                        "broker-b detached 10.0.0.8:10911 0 yes 57 1m30s 4 2 no -");
    }

    @Test
    void historyRejectsAnInvalidNameOrLimit() {
        assertThat(command("history a@b").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(command("history broker-a --limit 0").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anOwnerThatLooksLikeAFormulaStaysTextInCsv() {
        node.lists(new Broker("broker-a", true, true, "=SUM(1,2)", 0, false, 1, 0, 0, 0));

        assertThat(command("list -o csv").out()).contains("broker-a,attached,\"'=SUM(1,2)\",0");
        assertThat(command("list -o json").out()).contains("\"owner\":\"=SUM(1,2)\"");
    }

    @Test
    void anEmptyListExplainsHowToAttachABroker() {
        node.lists();

        CommandRun result = command("list -o json");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).isEqualTo("[]\n");
        assertThat(result.err()).contains("No broker reports yet", "tidemarkServers=", "tidemarkMode=observe");
    }

    @Test
    void aNodesErrorInTheCheckFailsTheListAndTheForgetting() {
        node.lists(ATTACHED, DETACHED);
        node.fail(RequestCode.CHECK_BROKERS, 0, ErrorKind.INTERNAL);

        for (String words : List.of("list", "forget broker-b --execute")) {
            CommandRun result = command(words);

            assertThat(result.exitCode()).as(words).isEqualTo(ExitCode.FAILED);
            assertThat(result.err()).contains("as the test wants");
        }
    }

    @Test
    void forgetShowsItsPlanAndChangesNothingWithoutExecute() {
        node.lists(ATTACHED, DETACHED);

        CommandRun plan = command("forget broker-a -o wide");

        assertThat(plan.exitCode()).isZero();
        assertThat(plan.rows()).containsExactly(HEADINGS, "broker-a attached 10.0.0.7:10911 3 no 41 12ms 0 0");
        assertThat(plan.err())
                .contains("keeps its positions", "its master will claim it again", "Nothing was changed")
                .doesNotContain("not confirmed");
        assertThat(node.requests(RequestCode.FORGET_BROKER)).isZero();
    }

    @Test
    void forgetRemovesOnlyTheNamedBrokerAndWarnsOfUnseenChanges() {
        node.lists(ATTACHED, DETACHED);

        CommandRun result = command("forget broker-b --execute");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("has not confirmed 2 changes", "Forgot broker-b at revision 101.");
        assertThat(command("list -o wide").out()).contains("broker-a").doesNotContain("broker-b");
    }

    @Test
    void forgettingAnUnknownBrokerIsNotFound() {
        node.lists(ATTACHED);

        CommandRun result = command("forget broker-x --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("there is no broker broker-x");
        assertThat(node.requests(RequestCode.FORGET_BROKER)).isZero();
    }

    @Test
    void forgetIsNotRepeatedAfterAnUnknownOutcome() {
        node.lists(DETACHED);
        node.fail(RequestCode.FORGET_BROKER, 0, ErrorKind.OUTCOME_UNKNOWN);

        assertThat(command("forget broker-b --execute").exitCode()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(node.requests(RequestCode.FORGET_BROKER)).isOne();
    }

    @Test
    void forgetDeletesThePositionsOfARetiredBrokerAsOneOperation() {
        node.lists(ATTACHED, DETACHED);
        node.with("broker-b", "orders", "billing", 0, 5)
                .with("broker-b", "orders", "shipping", 0, 6)
                .with("", "orders", "billing", 0, 7);
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(List.of(), 0, true, "").encode());
        assertThat(command("forget broker-b").err()).contains("--delete-positions");

        CommandRun plan = command("forget broker-b --delete-positions");
        assertThat(plan.rows()).endsWith("broker-b orders billing 0 5 - - no", "broker-b orders shipping 0 6 - - no");
        assertThat(node.size()).isEqualTo(3);
        assertThat(node.requests(RequestCode.FORGET_BROKER)).isZero();

        assertThat(command("forget broker-b --delete-positions --execute").err())
                .contains("Forgot broker-b", "Deleted 2 positions", "To undo: tidemark undo 103");
        assertThat(node.table().values()).containsExactly(7L);
        assertThat(node.requests(RequestCode.FORGET_BROKER))
                .as("for the claim, and for its lineage")
                .isEqualTo(2);
        assertThat(node.fields(RequestCode.DELETE_OFFSETS).stream()
                        .map(fields -> fields.require(FieldName.OPERATION))
                        .distinct())
                .singleElement()
                .isNotEqualTo(node.fields(RequestCode.FORGET_BROKER).get(0).require(FieldName.OPERATION));
    }

    @Test
    void anInterruptedDeletionOfPositionsCanBeRepeatedWithoutTheClaim() {
        node.lists(DETACHED.withObserving(true));
        node.with("broker-b", "orders", "billing", 0, 5).with("broker-b", "orders", "shipping", 0, 6);
        node.fail(RequestCode.DELETE_OFFSETS, 1, ErrorKind.NO_SPACE);

        CommandRun failed = command("forget broker-b --delete-positions --execute");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(failed.err()).contains("1 of 2 positions were deleted").doesNotContain("Nothing was changed");

        node.recover();
        assertThat(command("forget broker-b --execute").err()).contains("--delete-positions");
        assertThat(command("forget broker-b --delete-positions --execute").exitCode())
                .isZero();
        assertThat(node.size()).isZero();
        assertThat(command("forget broker-b --delete-positions").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void forgetKeepsThePositionsOfAnAttachedBroker() {
        node.lists(ATTACHED);
        node.with("", "orders", "billing", 0, 7);

        CommandRun result = command("forget broker-a --delete-positions --execute");

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("Nothing was changed: broker-a is attached");
        assertThat(node.size()).isOne();
        assertThat(node.requests(RequestCode.FORGET_BROKER)).isZero();
    }
}
