package io.tidemark.server.guard;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.table.TableSummary;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An operator's changes on a site where broker-b is attached. It has the topics {@code t} and {@code unread} with two queues each.
 * Positions are written as {@code broker/topic/group/queueId}.
 */
class ChangeGuardTest {

    @AutoClose
    ServedStore served;

    BrokerSession master;
    BrokerSession operator;
    long reports;

    @BeforeEach
    void start() throws Exception {
        served = ServedStore.withDefaults();
        // No write of a broker ever ages.
        served.store.clockMillis = () -> 0;
        operator = new BrokerSession(served, "");
        master = new BrokerSession(served, "broker-b").claimed();
        // Queue 5 is left from a time when the topic had more queues.
        succeeded(master.write("t@g 0=5 5=5"));
        report(Map.of("t", 2L, "unread", 2L), null);
    }

    private void report(Map<String, Long> queues, @Nullable Set<String> groups) throws Exception {
        BrokerCatalog catalog = new BrokerCatalog(queues, groups, Map.of(), null);
        QueueDetails details = new QueueDetails(
                false, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), null, Map.of(), catalog);
        succeeded(master.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader("broker-b", master.currentClaim().token(), ++reports).toFields(),
                new QueueReportBody(false, Map.of(), Map.of(), details).encode()));
    }

    private static RemotingCommand send(BrokerSession from, String request, String fields, String positions)
            throws Exception {
        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        for (String position : positions.isEmpty() ? new String[0] : positions.split(" ", -1)) {
            String[] parts = position.split("/", -1);
            body.add(parts[0], parts[1], parts[2], Integer.parseInt(parts[3]), 9);
        }
        return from.call(
                RequestCode.class.getField(request).getInt(null),
                ServedStore.parseFields(fields),
                positions.isEmpty() ? new byte[0] : body.build().encode());
    }

    private String rejection(String request, String fields, String positions) throws Exception {
        TableSummary before = served.store.status().table();
        RemotingCommand response = send(operator, request, fields, positions);
        assertThat(errorOf(response)).isEqualTo(ErrorKind.REFUSED);
        assertThat(served.store.status().table()).isEqualTo(before);
        return String.valueOf(response.remark());
    }

    private void assertApplied(String request, String fields, String positions) throws Exception {
        long hashBefore = served.store.status().table().hash();
        succeeded(send(operator, request, fields, positions));
        assertThat(served.store.status().table().hash()).isNotEqualTo(hashBefore);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESET_OFFSETS   | ''                          | /t/g/0                          | Group g reads t on broker-b
            RESET_OFFSETS   | ''                          | brokr-b/t/h/0                   | Did you mean broker-b?
            COMMIT_OFFSETS  | byOperator=true kind=import | broker-b/t/g/0 broker-x/t/g/0   | broker-x is unknown
            RESET_OFFSETS   | ''                          | broker-b/t/g/0 broker-b/tt/g/0  | broker-b has no topic tt
            RESET_OFFSETS   | queueIfAbsent=true          | broker-b/unred/g/0              | Did you mean unread?
            COMMIT_OFFSETS  | byOperator=true             | broker-b/t/g/0 broker-b/t/g/2   | has only the queues 0 to 1
            RESET_OFFSETS   | ''                          | broker-b/t/g/5                  | has only the queues 0 to 1
            RESTORE_OFFSETS | undoes=3                    | broker-b/gone/g/0               | broker-b has no topic gone
            INVOKE_BROKER_TO_RESET_OFFSET | topic=t group=g queueId=0 offset=1 | ''         | Group g reads t on broker-b
            """)
    void aChangeOfSomethingThatTheSiteLacksIsRejected(String request, String fields, String positions, String cause)
            throws Exception {
        assertThat(rejection(request, fields, positions)).contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESET_OFFSETS   | ''                                  | broker-b/unread/new/1
            RESET_OFFSETS   | ''                                  | broker-b/t/g/0 broker-b/t/g/5
            RESET_OFFSETS   | ''                                  | broker-b/%RETRY%g/g/0
            RESTORE_OFFSETS | undoes=3                            | broker-b/t/h/0 broker-b/t/h/5
            RESTORE_OFFSETS | undoes=3                            | forgotten/t/g/0
            COMMIT_OFFSETS  | ''                                  | broker-x/t/g/0 broker-b/tt/g/7
            COMMIT_OFFSETS  | byOperator=true queueIfAbsent=true  | broker-x/t/g/0
            """)
    void otherChangesAndCommitsAreApplied(String request, String fields, String positions) throws Exception {
        assertApplied(request, fields, positions);
    }

    @Test
    void anyBrokerIsAcceptedBeforeTheFirstAttachment() throws Exception {
        succeeded(send(operator, "FORGET_BROKER", "bname=broker-b", ""));

        assertApplied("COMMIT_OFFSETS", "byOperator=true kind=import", "broker-x/t/g/0 /t/g/0");
    }

    @ParameterizedTest
    @CsvSource({"RESET_OFFSETS, reason=r", "COMMIT_OFFSETS, byOperator=true", "RESTORE_OFFSETS, undoes=3"})
    void theOffsetsThatAForgottenBrokerLeftAreChangedOnlyOnRequest(String request, String fields) throws Exception {
        forgetMaster();

        assertThat(rejection(request, fields, "broker-b/t/g/0"))
                .contains("broker-b no longer has the plug-in", "mqadmin", "--queue-if-absent");
        assertApplied(request, fields + " queueIfAbsent=true", "broker-b/t/g/0");
    }

    @Test
    void forgettingABrokerWithItsPositionsCanBeUndone() throws Exception {
        forgetMaster();
        assertApplied("DELETE_OFFSETS", "consumerGroup=g bname=broker-b", "");
        succeeded(send(operator, "FORGET_BROKER", "bname=broker-b", ""));

        assertApplied("RESTORE_OFFSETS", "undoes=3", "broker-b/t/g/0");
    }

    private void forgetMaster() throws Exception {
        succeeded(master.writeLineage("lineage"));
        succeeded(send(operator, "FORGET_BROKER", "bname=broker-b", ""));
    }

    @Test
    void aBrokerWhoseCatalogDoesNotFitIsNotAskedForFacts() throws Exception {
        master.reported(++reports);

        operator.client.send(served.request(
                RequestCode.RESET_OFFSETS,
                ServedStore.parseFields("reason=r"),
                CommitOffsetsBody.builder()
                        .add("broker-b", "t", "g", 0, 9)
                        .build()
                        .encode()));

        await().until(() -> {
            assertThat(served.lag.inquiries().take("broker-b")).isEmpty();
            return master.listed().get(0).contains("0=9");
        });
    }

    @Test
    void aQueuedChangeIsCheckedAgainstTheLastReportOfItsBroker() throws Exception {
        // A successor has claimed the broker, and was cut off before its first report.
        new BrokerSession(served, "broker-b").claimed();
        served.store.clockMillis = () -> System.currentTimeMillis() + 3_000;

        assertThat(rejection("RESET_OFFSETS", "queueIfAbsent=true", "broker-b/t/g/8"))
                .contains("has only the queues");
    }

    @Test
    void aStockBrokerOfTheSiteTakesAGroupWithoutDirectClientsOnlyOnRequest() throws Exception {
        byte[] report = new MemberReports()
                .masterBeside(master.currentClaim().token(), "broker-x")
                .encode();
        succeeded(master.call(RequestCode.REPORT_MEMBER, ServedStore.parseFields("bname=broker-b"), report));

        assertThat(rejection("COMMIT_OFFSETS", "byOperator=true", "broker-x/t/g/0"))
                .contains("broker-x has no plug-in", "mqadmin");
        assertThat(rejection("COMMIT_OFFSETS", "byOperator=true kind=import", "broker-x/t/g/0"))
                .contains("--queue-if-absent");
        assertApplied("COMMIT_OFFSETS", "byOperator=true kind=import queueIfAbsent=true", "broker-x/t/g/0");
    }

    @Test
    void aBrokerOfDirectClientsIsKnownOnlyForTheirGroups() throws Exception {
        succeeded(send(operator, "COMMIT_OFFSETS", "", "/jobs/direct/0 /jobs/g/0"));

        assertApplied("RESET_OFFSETS", "", "/jobs/direct/1 /more/direct/0");
        assertThat(rejection("RESET_OFFSETS", "", "/jobs/new/0")).contains("is unknown");
        assertThat(rejection("RESET_OFFSETS", "", "/t/g/0")).contains("Group g reads t on broker-b");
    }

    @Test
    void aGroupMustExistOnItsBroker() throws Exception {
        report(Map.of("t", 2L), Set.of("g", "canary"));

        assertThat(rejection("CLONE_GROUP", "srcGroup=g destGroup=canry allBrokers=true", ""))
                .contains("broker-b has no group canry", "mqadmin updateSubGroup");
        assertApplied("CLONE_GROUP", "srcGroup=g destGroup=canary allBrokers=true", "");
    }

    @Test
    void aTopicThatWasJustCreatedIsAcceptedWithItsReport() throws Exception {
        byte[] body = CommitOffsetsBody.builder()
                .add("broker-b", "new", "g", 0, 9)
                .build()
                .encode();
        operator.client.send(served.request(RequestCode.RESET_OFFSETS, ServedStore.parseFields(""), body));
        report(Map.of("new", 1L), null);

        succeeded(operator.client.receive());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESET_OFFSETS                 | reason=r                                          | broker-b/t/g/0
            RESTORE_OFFSETS               | undoes=3                                          | broker-b/t/g/0
            COMMIT_OFFSETS                | byOperator=true                                   | broker-b/t/g/0
            DELETE_OFFSETS                | consumerGroup=g allBrokers=true                   | ''
            CLONE_GROUP                   | srcGroup=g destGroup=h allBrokers=true            | ''
            DELETE_TOPIC_IN_BROKER        | topic=t                                           | ''
            INVOKE_BROKER_TO_RESET_OFFSET | bname=broker-b topic=t group=g shift=-1           | ''
            """)
    void aChangeForADetachedBrokerIsQueuedOnlyOnRequest(String request, String fields, String positions)
            throws Exception {
        served.store.clockMillis = () -> System.currentTimeMillis() + 3_000;

        assertThat(rejection(request, fields, positions)).contains("broker-b is not in contact", "--queue-if-absent");
        assertApplied(request, fields + " queueIfAbsent=true", positions);
    }

    @Test
    void aDetachedBrokerDoesNotBlockTheGroupsOfOthers() throws Exception {
        succeeded(send(operator, "COMMIT_OFFSETS", "", "/jobs/direct/0"));
        served.store.clockMillis = () -> System.currentTimeMillis() + 3_000;

        assertApplied("DELETE_OFFSETS", "consumerGroup=direct allBrokers=true", "");
    }

    @Test
    void aSlaveThatActsAsMasterTakesResetsButNoDeletes() throws Exception {
        long token = master.currentClaim().token();
        String claim = "bname=broker-b epoch=1 owner=10.0.0.2:10911 session=77 acting=true previousToken=" + token;
        succeeded(send(master, "CLAIM_BROKER", claim, ""));

        assertApplied("RESET_OFFSETS", "", "broker-b/t/g/0");
        assertThat(rejection("DELETE_OFFSETS", "consumerGroup=g bname=broker-b", ""))
                .contains("broker-b is not in contact");
    }

    @Test
    void aCheckReturnsTheObjectionAndItsPositionsAndChangesNothing() throws Exception {
        TableSummary before = served.store.status().table();

        RemotingCommand bad = succeeded(
                send(operator, "CHECK_CHANGE", "change=import", "broker-b/tt/g/0 broker-b/t/g/0 broker-x/t/g/0"));
        RemotingCommand good = succeeded(send(operator, "CHECK_CHANGE", "change=import", "broker-b/t/g/0"));

        assertThat(bad.extFields().get(FieldName.OBJECTION)).contains("broker-b has no topic tt");
        assertThat(BitSet.valueOf(bad.body()).stream()).containsExactly(0, 2);
        assertThat(good.extFields().get(FieldName.OBJECTION)).isNull();
        assertThat(served.store.status().table()).isEqualTo(before);
    }
}
