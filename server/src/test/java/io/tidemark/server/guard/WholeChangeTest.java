package io.tidemark.server.guard;

import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.core.protocol.lag.TopicFacts;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.RecordedEvent;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ScriptedHistory;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.TableSummary;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Changes that cannot be whole or exact. The group g is at 600 and 100 in the topic t of broker-b, whose queues end at 900 and 300. A
 * position is written as {@code broker/topic/group/queueId=offset}.
 */
class WholeChangeTest {

    private static final long FIRST_MESSAGE_MILLIS = 1_000;

    @AutoClose
    ServedStore served;

    BrokerSession master;
    BrokerSession operator;
    long reports;

    // What broker-b reports.
    long secondEnd = 300;
    Map<String, Long> inexact = Map.of();

    @Nullable
    Map<String, Map<String, String>> routes = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        served = ServedStore.withDefaults();
        served.store.clockMillis = () -> 0;
        operator = new BrokerSession(served, "");
        master = new BrokerSession(served, "broker-b").claimed();
        succeeded(master.write("t@g 0=600 1=100"));
        report(List.of());
    }

    private void report(List<String> asked) throws Exception {
        List<TopicFacts.Queue> queues = List.of(
                new TopicFacts.Queue(0, 900, 0, FIRST_MESSAGE_MILLIS),
                new TopicFacts.Queue(1, secondEnd, 0, FIRST_MESSAGE_MILLIS));
        Map<String, TopicFacts> facts = asked.stream()
                .collect(Collectors.toMap(
                        topic -> topic,
                        topic -> new TopicFacts(routes == null ? null : routes.getOrDefault(topic, Map.of()), queues)));
        BrokerCatalog catalog = new BrokerCatalog(Map.of("t", 2L, "unread", 2L), Set.of("g", "h"), inexact, facts);
        QueueDetails details = new QueueDetails(
                false, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), null, Map.of(), catalog);
        List<QueueReportBody.Queue> ends =
                List.of(new QueueReportBody.Queue(0, 0, 900), new QueueReportBody.Queue(1, 0, secondEnd));
        succeeded(master.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader("broker-b", master.currentClaim().token(), ++reports).toFields(),
                new QueueReportBody(false, Map.of("t", ends), Map.of(), details).encode()));
    }

    private void alsoOn(String broker, String topic) {
        routes = Map.of(topic, Map.of("broker-b", "10.0.0.2:10911", broker, "10.0.0.3:10911"));
    }

    /** Sends a request, and plays the master that writes, and reports what it is asked. */
    private RemotingCommand send(String request, String fields, String positions) throws Exception {
        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        for (String position : positions.isEmpty() ? new String[0] : positions.split(" ", -1)) {
            String[] parts = position.split("[/=]", -1);
            body.add(parts[0], parts[1], parts[2], Integer.parseInt(parts[3]), Long.parseLong(parts[4]));
        }
        int code = RequestCode.class.getField(request).getInt(null);
        FutureTask<RemotingCommand> response = new FutureTask<>(() -> operator.call(
                code,
                ServedStore.parseFields(fields),
                positions.isEmpty() ? new byte[0] : body.build().encode()));
        new Thread(response).start();
        while (!response.isDone()) {
            String asked = succeeded(master.write()).extFields().get(FieldName.REPORT_TOPICS);
            if (asked != null) {
                report(List.of(asked.split(",", -1)));
            }
        }
        return response.get();
    }

    private String rejection(String request, String fields, String positions) throws Exception {
        TableSummary before = served.store.status().table();
        RemotingCommand response = send(request, fields, positions);
        assertThat(BrokerSession.errorOf(response)).isEqualTo(ErrorKind.REFUSED);
        assertThat(served.store.status().table().positions()).isEqualTo(before.positions());
        assertThat(master.listed()).containsExactly("t@g 0=600 1=100");
        return String.valueOf(response.remark());
    }

    /** Returns the indexes of the positions that a check objects to. */
    private List<Integer> invalid(String fields, String positions) throws Exception {
        return BitSet.valueOf(succeeded(send("CHECK_CHANGE", fields, positions)).body()).stream()
                .boxed()
                .toList();
    }

    private void history(long revision, long millis, ChangeKind kind, String subject, long before, long after) {
        history(revision, millis, new Author(kind, "", "", "a reason", 0, 0), subject, before, after);
    }

    private void history(long revision, long millis, Author author, String subject, long before, long after) {
        List<RecordedEvent.Change> changes = Stream.of(0, 1)
                .map(queue -> new RecordedEvent.Change(PositionKey.of("broker-b", "t", "g", queue), before, after))
                .toList();
        ((ScriptedHistory) served.store.history())
                .events.add(0, new RecordedEvent(revision, millis, author, subject, 2, false, changes));
    }

    @ParameterizedTest
    @CsvSource({
        "RESET_OFFSETS, ''",
        "COMMIT_OFFSETS, byOperator=true",
        "COMMIT_OFFSETS, byOperator=true kind=import",
        "RESTORE_OFFSETS, undoes=3"
    })
    void anOffsetBeyondItsQueueRejectsTheWholeChange(String request, String fields) throws Exception {
        assertThat(rejection(request, fields, "broker-b/t/g/0=500 broker-b/t/g/1=500"))
                .contains("500", "300");
    }

    @Test
    void theEndOfAQueueThatNoGroupReadsIsAskedFor() throws Exception {
        assertThat(invalid("change=reset", "broker-b/unread/g/0=900 broker-b/unread/g/1=301"))
                .containsExactly(1);
    }

    @Test
    void aQueueThatHasGrownSinceTheLastReportTakesItsNewOffsets() throws Exception {
        secondEnd = 500;

        succeeded(send("RESET_OFFSETS", "", "broker-b/t/g/1=500"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESET_OFFSETS  | reach=topics                           | broker-b/t/g/0=5
            COMMIT_OFFSETS | byOperator=true reach=topics           | broker-b/t/g/0=5
            DELETE_OFFSETS | consumerGroup=g allBrokers=true        | ''
            CLONE_GROUP    | srcGroup=g destGroup=h allBrokers=true | ''
            """)
    void aChangeWithoutABrokerDoesNotLeaveOutAStockBrokerOfTheTopic(String request, String fields, String positions)
            throws Exception {
        alsoOn("broker-x", "t");

        assertThat(rejection(request, fields, positions)).contains("broker-x", "--broker broker-b", "mqadmin");
    }

    @Test
    void aChangeOfOneBrokerOrOfATopicThatOnlyItHasIsApplied() throws Exception {
        alsoOn("broker-x", "t");

        succeeded(send("RESET_OFFSETS", "", "broker-b/t/g/0=5"));
        succeeded(send("RESET_OFFSETS", "reach=groups", "broker-b/unread/g/0=5"));
        succeeded(send("DELETE_OFFSETS", "consumerGroup=g bname=broker-b", ""));
    }

    @Test
    void allTopicsOfAGroupIncludeThoseThatOnlyAStockBrokerHas() throws Exception {
        alsoOn("broker-x", "%RETRY%g");

        assertThat(rejection("RESET_OFFSETS", "reach=groups", "broker-b/t/g/0=5"))
                .contains("broker-x");
        succeeded(send("RESET_OFFSETS", "reach=topics", "broker-b/t/g/0=5"));
    }

    @Test
    void allTopicsOfAGroupIncludeThoseThatItReadsOnAnotherBroker() throws Exception {
        succeeded(send("COMMIT_OFFSETS", "", "/jobs/d/0=1 broker-x/mails/d/0=1"));

        assertThat(rejection("RESET_OFFSETS", "reach=groups", "/jobs/d/0=0")).contains("broker-x", "--all-brokers");
        succeeded(send("RESET_OFFSETS", "reach=groups", "/jobs/d/0=0 broker-x/mails/d/0=0"));
    }

    @Test
    void withoutANameServerAnyStockBrokerMayHaveTheTopic() throws Exception {
        routes = null;
        byte[] report = new MemberReports()
                .masterBeside(master.currentClaim().token(), "broker-x")
                .encode();
        succeeded(master.call(RequestCode.REPORT_MEMBER, ServedStore.parseFields("bname=broker-b"), report));

        assertThat(rejection("RESET_OFFSETS", "reach=topics", "broker-b/t/g/0=5"))
                .contains("broker-x");
    }

    @Test
    void anAttachedBrokerOnWhichTheGroupHasNoOffsetIsNotLeftOut() throws Exception {
        succeeded(new BrokerSession(served, "broker-c").claimed().write());
        alsoOn("broker-c", "t");

        assertThat(rejection("RESET_OFFSETS", "reach=topics", "broker-b/t/g/0=5"))
                .contains("--broker broker-c");
        succeeded(send("DELETE_OFFSETS", "consumerGroup=g allBrokers=true", ""));
    }

    @ParameterizedTest
    @CsvSource({"RESET_OFFSETS, reach=topics", "RESET_OFFSETS, ''", "COMMIT_OFFSETS, byOperator=true kind=import"})
    void aForgottenBrokerIsNotReachedThroughTheOffsetsThatItLeft(String request, String fields) throws Exception {
        BrokerSession forgotten = new BrokerSession(served, "broker-c").claimed();
        succeeded(forgotten.write("t@g 0=7"));
        succeeded(forgotten.writeLineage("lineage"));
        succeeded(send("FORGET_BROKER", "bname=broker-c", ""));
        alsoOn("broker-c", "t");

        assertThat(rejection(request, fields, "broker-b/t/g/0=5 broker-c/t/g/0=5"))
                .contains("broker-c", "mqadmin");
    }

    @Test
    void onlyTheUndoOfAChangeAtTheBrokerMustReachTheOtherBrokers() throws Exception {
        alsoOn("broker-x", "t");
        history(3, 2_000, ChangeKind.RESET, RecordedEvent.subjectOf("broker-b"), 5, 600);
        history(4, 2_000, ChangeKind.RESET, "", 5, 600);

        assertThat(rejection("RESTORE_OFFSETS", "undoes=3 reach=topics", "broker-b/t/g/0=5"))
                .contains("broker-x", "--broker broker-b");
        succeeded(send("RESTORE_OFFSETS", "undoes=4 reach=topics", "broker-b/t/g/0=5"));
    }

    @Test
    void aReplayThatTheGroupHasReadIsNotUndone() throws Exception {
        history(3, 2_000, ChangeKind.RESET, "", 200, 50);

        assertThat(invalid("change=undo undoes=3", "broker-b/t/g/0=200 broker-b/t/g/1=200"))
                .containsExactly(0);
        assertThat(rejection("RESTORE_OFFSETS", "undoes=3", "broker-b/t/g/0=200"))
                .contains("600");
    }

    @Test
    void anUndoIsNotRepeatedOnceTheGroupHasReadOn() throws Exception {
        history(3, 2_000, ChangeKind.RESET, "", 100, 300);
        history(4, 3_000, new Author(ChangeKind.UNDO, "", "", "", 0, 3), "", 300, 100);

        assertThat(invalid("change=undo undoes=3", "broker-b/t/g/0=100 broker-b/t/g/1=100"))
                .containsExactly(0);
        assertThat(rejection("RESTORE_OFFSETS", "undoes=3", "broker-b/t/g/0=100"))
                .contains("--as-of 2");

        history(5, 4_000, new Author(ChangeKind.UNDO, "", "", "", 0, 4), "", 100, 300);
        succeeded(send("RESTORE_OFFSETS", "undoes=3", "broker-b/t/g/0=100"));
    }

    @Test
    void aCloneOfAllTopicsIncludesThoseThatItsSourceReadsOnAStockBroker() throws Exception {
        alsoOn("broker-x", "%RETRY%g");

        assertThat(rejection("CLONE_GROUP", "srcGroup=g destGroup=h allBrokers=true", ""))
                .contains("broker-x", "-g h", "-o OFFSET");
        assertThat(succeeded(send("CHECK_CHANGE", "change=clone reach=groups srcGroup=g", "broker-b/t/h/0=600"))
                        .extFields()
                        .get(FieldName.OBJECTION))
                .contains("broker-x");
    }

    @Test
    void offsetsFromBeforeTheirTopicsDeletionAreRejected() throws Exception {
        history(3, 2_000, ChangeKind.DELETE, "", 50, -1);
        history(4, 3_000, ChangeKind.REWIND, RecordedEvent.subjectOf("broker-b"), 70, -1);

        assertThat(invalid("change=undo undoes=3", "broker-b/t/h/0=50 broker-b/unread/h/0=50"))
                .containsExactly(0);
        assertThat(invalid("change=import offsetsAsOf=2500", "broker-b/t/h/0=50"))
                .containsExactly(0);
        assertThat(((ScriptedHistory) served.store.history()).reads)
                .map(read -> read.get(0))
                .filteredOn(HistoryRange.class::isInstance)
                .map(HistoryRange.class::cast)
                .filteredOn(range -> range.filter().kind() == ChangeKind.REWIND)
                .map(HistoryRange::sinceMillis)
                .containsExactly(2_000L, 2_500L);
    }

    @Test
    void offsetsThatAreOlderThanTheMessagesBeforeThemAreRejected() throws Exception {
        assertThat(invalid("change=reset offsetsAsOf=999", "broker-b/t/g/0=50 broker-b/t/g/1=0"))
                .containsExactly(0);
        assertThat(invalid("change=reset offsetsAsOf=1000", "broker-b/t/g/0=50"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, RESET_OFFSETS, reason=r",
        "2, RESET_OFFSETS, reason=r",
        "1, COMMIT_OFFSETS, byOperator=true",
        "1, RESTORE_OFFSETS, undoes=3"
    })
    void aGroupWithPullOrBroadcastingConsumersIsMovedOnlyAtTheOperatorsRisk(long kind, String request, String fields)
            throws Exception {
        inexact = Map.of("g", kind);
        report(List.of());

        assertThat(rejection(request, fields, "broker-b/t/g/0=5")).contains("--risk-skips-or-repeats");
        succeeded(send(request, fields, "broker-b/t/h/0=5"));
        succeeded(send(request, fields + " riskSkipsOrRepeats=true", "broker-b/t/g/0=5"));
    }

    @Test
    void aGroupThatHasJustStoppedIsMoved() throws Exception {
        inexact = Map.of("g", BrokerCatalog.PULL);
        report(List.of());
        inexact = Map.of();

        succeeded(send("RESET_OFFSETS", "", "broker-b/t/g/0=5"));
    }

    @ParameterizedTest
    @CsvSource({"byOperator=true", "byOperator=true kind=import"})
    void aSetHoldsThePositionsOfDirectClients(String fields) throws Exception {
        succeeded(send("COMMIT_OFFSETS", "", "/jobs/d/0=1"));
        succeeded(send("COMMIT_OFFSETS", fields, "/jobs/d/0=9"));

        assertThat(Optional.ofNullable(BrokerSession.errorOf(send("COMMIT_OFFSETS", "", "/jobs/d/0=2"))))
                .contains(ErrorKind.HELD);
    }
}
