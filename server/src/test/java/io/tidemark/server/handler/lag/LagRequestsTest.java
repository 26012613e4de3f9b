package io.tidemark.server.handler.lag;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.rocketmq.remoting.protocol.admin.ConsumeStats;
import org.apache.rocketmq.remoting.protocol.body.ConsumeStatsList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lag requests and RocketMQ's statistics, after broker-b has reported a topic whose queues end at 100. */
class LagRequestsTest {
    private static final String REPORTING = "broker-b";

    private static final QueueReportBody REPORT = new QueueReportBody(
            false,
            Map.of("orders", List.of(new Queue(0, 0, 100), new Queue(1, 0, 100))),
            Map.of(
                    "orders@stuck", new LaggingRow(60_000, List.of(waiting(1, 90))),
                    "orders@gone", new LaggingRow(QueueReportBody.NONE, List.of(waiting(0, 20)))));

    @AutoClose
    private final ServedStore served = BrokerSession.upgraded(ServedStore.withDefaults());

    private final BrokerSession broker = new BrokerSession(served, REPORTING).claimed();

    LagRequestsTest() throws Exception {
        served.store.commitAndWait(List.of(
                position(REPORTING, "orders", "stuck", 0, 100),
                position(REPORTING, "orders", "stuck", 1, 90),
                position("", "bills", "stuck", 0, 5),
                position(REPORTING, "orders", "gone", 0, 20),
                position(REPORTING, "orders", "current", 0, 100),
                position("", "bills", "unreported", 0, 5)));
        succeeded(report(broker.currentClaim().token(), REPORT.encode()));
    }

    private static Backlog waiting(int queueId, long offset) {
        return new Backlog(queueId, offset, false, false, 45_000, 40_000, 0, 0);
    }

    private static Position position(String broker, String topic, String group, int queueId, long offset) {
        return new Position(PositionKey.of(broker, topic, group, queueId), offset);
    }

    private RemotingCommand report(long token, byte[] body) throws Exception {
        return broker.call(
                RequestCode.REPORT_QUEUES, new ReportQueuesRequestHeader(REPORTING, token, 1).toFields(), body);
    }

    /** @param fields each as {@code name=value}, separated by spaces */
    private RemotingCommand call(int code, String fields) throws Exception {
        return broker.call(code, ServedStore.parseFields(fields), new byte[0]);
    }

    private GroupLagListBody list(String fields) throws Exception {
        return GroupLagListBody.decode(
                succeeded(call(RequestCode.LIST_GROUP_LAG, fields)).body());
    }

    private GroupLagBody describe(String fields) throws Exception {
        return GroupLagBody.decode(
                succeeded(call(RequestCode.DESCRIBE_GROUP_LAG, fields)).body());
    }

    @ParameterizedTest
    @CsvSource({
        "sort=name, current=0 gone=80 stuck=10 unreported=null",
        "sort=lag, gone=80 stuck=10 current=0 unreported=null",
        "sort=worst, stuck=10 gone=80 current=0 unreported=null",
        "status=stopped, gone=80",
        "search=TUC, stuck=10",
        "topic=bills, stuck=null unreported=null",
        "bname=broker-a, stuck=null unreported=null",
        "bname=broker-b status=STALLED, stuck=10",
        "idleMillis=9000000000000, ''"
    })
    void listsTheMatchingGroupsInOrderWhateverThePageSize(String fields, String expected) throws Exception {
        for (int max : new int[] {1, 3, 4}) {
            List<String> groups = new ArrayList<>();
            String after = "";
            do {
                GroupLagListBody page = list(fields + " max=" + max + " after=" + after);
                page.groups().forEach(group -> groups.add(group.group() + "=" + group.lag()));
                after = page.next();
            } while (!after.isEmpty());
            assertThat(String.join(" ", groups)).isEqualTo(expected);
        }
    }

    @Test
    void withoutAReportAStalledGroupStaysStalledAndNoGroupCountsAsHealthy() throws Exception {
        new BrokerSession(served, REPORTING).claimed();

        assertThat(list("status=stalled").groups()).map(GroupLagSummary::group).containsExactly("stuck");
        assertThat(list("bname=broker-b").statuses()).containsOnlyKeys(GroupStatus.STALLED, GroupStatus.STOPPED);
        GroupLagListBody unknown = list("status=unknown");
        assertThat(unknown.groups()).map(GroupLagSummary::group).containsExactly("current", "gone", "stuck");
        assertThat(unknown.groups()).allMatch(group -> group.unknownMillis() != null && group.lag() == null);
        assertThat(unknown.unknown()).isEqualTo(3);
        assertThat(describe("consumerGroup=stuck status=unknown").positions())
                .hasSize(2)
                .allMatch(position -> position.unknownMillis() != null && position.noLastStatus() == null);
    }

    @Test
    void describesTheClientOfALaggingQueueAndTheQueuesWithoutAnOffset() throws Exception {
        LaggingRow row = new LaggingRow(QueueReportBody.NONE, List.of(waiting(0, 20), waiting(1, 0)));
        QueueDetails.Client client = new QueueDetails.Client("worker@7", "10.0.0.9:5000");
        QueueDetails details = new QueueDetails(
                false,
                Map.of(),
                Map.of("gone", new QueueDetails.Group(2, 0, 0), "current", new QueueDetails.Group(1, 30, 6)),
                Map.of("orders@gone", List.of(new QueueDetails.Position(0, 7, client))),
                Map.of(),
                Map.of(),
                Map.of());
        succeeded(broker.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(REPORTING, broker.currentClaim().token(), 2).toFields(),
                new QueueReportBody(false, REPORT.topics(), Map.of("orders@gone", row), details).encode()));

        GroupLagBody gone = describe("consumerGroup=gone");

        assertThat(gone.positions())
                .singleElement()
                .extracting("client", "clientAddress", "consumers", "expired")
                .containsExactly("worker@7", "10.0.0.9:5000", 2L, 7L);
        assertThat(gone.queuesWithoutOffset())
                .singleElement()
                .extracting("queueId", "offset", "lag")
                .containsExactly(1, -1L, 100L);
        assertThat(gone.summary()).extracting("lag", "consumers", "expired").containsExactly(180L, 2L, 7L);
        assertThat(describe("consumerGroup=current").summary())
                .extracting("deadLetters", "deadLettersPerMinute")
                .containsExactly(30L, 6L);
    }

    @Test
    void groupWithDeadLettersIsCountedApartFromHealthyOnesOnRequest() throws Exception {
        QueueDetails.Group failing = new QueueDetails.Group(1, 30, 6);
        QueueDetails details = new QueueDetails(
                false, Map.of(), Map.of("current", failing, "stuck", failing), Map.of(), Map.of(), Map.of(), Map.of());
        succeeded(broker.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(REPORTING, broker.currentClaim().token(), 2).toFields(),
                new QueueReportBody(false, REPORT.topics(), REPORT.rows(), details).encode()));
        String healthy = "bname=broker-b status="
                + describe("consumerGroup=current").summary().status();

        assertThat(list(healthy).groups()).map(GroupLagSummary::group).containsExactly("current");
        assertThat(list(healthy + " losing=apart").groups()).isEmpty();
        assertThat(list(healthy + " losing=apart").statuses())
                .containsOnlyKeys(GroupStatus.STALLED, GroupStatus.STOPPED);
        assertThat(list("losing=apart").groups()).hasSize(4);
        assertThat(list("losing=only").groups()).map(GroupLagSummary::group).containsExactly("current");
        assertThat(call(RequestCode.LIST_GROUP_LAG, "losing=apart max=1")
                        .extFields()
                        .get("losing"))
                .isEqualTo("1");
        assertThat(call(RequestCode.LIST_GROUP_LAG, "losing=yes").remark()).contains("apart or only");
    }

    @Test
    void countsTheStatusesOfAllPagesBeforeTheStatusFilter() throws Exception {
        assertThat(list("status=stalled max=1 search=c").statuses())
                .containsEntry(GroupStatus.STALLED, 1L)
                .hasSize(2);
    }

    @Test
    void staleListingsOfALargeTableShareOneScanPerSample() throws Exception {
        for (String topic : List.of("a", "b")) {
            served.store.commitAndWait(IntStream.range(0, 50_000)
                    .mapToObj(queueId -> position("", topic, "large", queueId, 1))
                    .toList());
        }
        assertThat(list("search=gone consistency=stale").groups())
                .map(GroupLagSummary::lag)
                .containsExactly(80L);
        served.store.commitAndWait(List.of(position(REPORTING, "orders", "gone", 0, 30)));

        assertThat(list("search=gone consistency=stale").groups())
                .map(GroupLagSummary::lag)
                .containsExactly(80L);
        assertThat(list("search=gone").groups()).map(GroupLagSummary::lag).containsExactly(70L);
        assertThat(list("search=gone consistency=stale topic=orders").groups())
                .map(GroupLagSummary::lag)
                .containsExactly(70L);

        served.lag.sample();
        served.store.commitAndWait(List.of(position(REPORTING, "orders", "gone", 0, 40)));
        assertThat(list("search=gone consistency=stale").groups())
                .map(GroupLagSummary::lag)
                .containsExactly(70L);
    }

    @Test
    void describesEachPositionAndLeavesUnknownValuesOut() throws Exception {
        served.lag.sample();
        GroupLagBody first = describe("consumerGroup=stuck sort=worst max=1");
        GroupLagBody rest = describe("consumerGroup=stuck sort=worst after=" + first.next());

        assertThat(first.summary())
                .extracting("status", "lag", "lagMillis", "positions", "unknownPositions", "series.lags")
                .containsExactly(GroupStatus.STALLED, 10L, 45_000L, 3L, 1L, List.of(10L));
        assertThat(first.positions())
                .extracting("broker", "queueId", "offset", "queueEnd", "lag", "status")
                .containsExactly(tuple(REPORTING, 1, 90L, 100L, 10L, GroupStatus.STALLED));
        assertThat(rest.positions())
                .extracting("topic", "queueEnd", "lag")
                .containsExactly(tuple("orders", 100L, 0L), tuple("bills", null, null));
        assertThat(errorOf(call(RequestCode.DESCRIBE_GROUP_LAG, "consumerGroup=absent")))
                .isEqualTo(ErrorKind.NOT_FOUND);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sort=size", "status=bad", "max=0", "after=1:x:3:a", "idleMillis=-1", "topic=a@b", "bname=@"})
    void namesAnInvalidField(String field) throws Exception {
        RemotingCommand response = call(RequestCode.LIST_GROUP_LAG, field);

        assertThat(errorOf(response)).isEqualTo(ErrorKind.INVALID_FIELD);
        assertThat(response.remark()).contains(field.substring(0, field.indexOf('=')));
    }

    @Test
    void rejectsAMalformedAnOversizedAndAFencedReport() throws Exception {
        long token = broker.currentClaim().token();

        assertThat(errorOf(report(token, new byte[] {1, 0, 9}))).isEqualTo(ErrorKind.INVALID_FIELD);
        assertThat(errorOf(report(token, new byte[QueueReportBody.BYTES_MAX + 1])))
                .isEqualTo(ErrorKind.INVALID_FIELD);
        assertThat(errorOf(report(token + 1, REPORT.encode()))).isEqualTo(ErrorKind.FENCED);
        assertThat(list("status=stalled").groups()).hasSize(1);
    }

    @Test
    void rocketMqsStatisticsHaveTheKnownLag() throws Exception {
        ConsumeStats group = ConsumeStats.decode(
                call(RequestCode.GET_CONSUME_STATS, "consumerGroup=stuck").body(), ConsumeStats.class);
        ConsumeStatsList all = ConsumeStatsList.decode(
                call(RequestCode.GET_BROKER_CONSUME_STATS, "isOrder=false").body(), ConsumeStatsList.class);

        assertThat(group.computeTotalDiff()).isEqualTo(10);
        assertThat(group.computeInflightTotalDiff()).isZero();
        assertThat(all.getTotalDiff()).isEqualTo(90);
    }

    /** Reports one backlog in orders with its cause, and describes its group. */
    private GroupLagBody withCause(String group, long activeMillis, Backlog backlog, long code, long readable)
            throws Exception {
        List<QueueDetails.Cause> causes = List.of(new QueueDetails.Cause(backlog.queueId(), code));
        QueueDetails details = new QueueDetails(
                false,
                Map.of("orders", readable),
                Map.of(),
                Map.of(),
                Map.of("orders@" + group, causes, "not a row", causes),
                Map.of(),
                Map.of());
        Map<String, LaggingRow> rows = Map.of("orders@" + group, new LaggingRow(activeMillis, List.of(backlog)));
        succeeded(broker.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(REPORTING, broker.currentClaim().token(), 2).toFields(),
                new QueueReportBody(false, REPORT.topics(), rows, details).encode()));
        return describe("consumerGroup=" + group);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 20000, 30000, STALLED, mixed-subscriptions",
        "2, 20000, 30000, STALLED, duplicate-client-ids",
        "3, 90000, 90000, STALLED, never-read",
        "1, 15000, 30000, OK,",
        "1, 20000, 25000, OK,",
        "99, 90000, 90000, OK,",
        "5, -1, 30000, IDLE, unsubscribed"
    })
    void aQueueWithoutAnOffsetStallsOnlyForAKnownCause(
            int code, long active, long waiting, GroupStatus status, String cause) throws Exception {
        Backlog backlog = new Backlog(1, 0, false, false, 1, waiting, 0, 0);

        assertThat(withCause("current", active, backlog, code, 2).queuesWithoutOffset())
                .singleElement()
                .extracting("status", "cause")
                .containsExactly(status, cause);
    }

    @Test
    void mixedSubscriptionsStallAGroupThatHasNoOffsetOnThatBroker() throws Exception {
        GroupLagBody body = withCause("unreported", 60_000, waiting(0, 0), LagCause.MIXED_SUBSCRIPTIONS.code(), 1);

        assertThat(body.queuesWithoutOffset())
                .singleElement()
                .extracting("broker", "status")
                .containsExactly(REPORTING, GroupStatus.STALLED);
        assertThat(list("status=stalled").groups())
                .singleElement()
                .extracting("group", "topics", "lag", "causes")
                .containsExactly("unreported", 1, 100L, Map.of("mixed-subscriptions", List.of("orders")));
        assertThat(list("status=stalled topic=bills").groups()).isEmpty();
    }

    @Test
    void aDroppedTopicKeepsItsLagButDoesNotStopItsGroup() throws Exception {
        GroupLagBody body = withCause("stuck", QueueReportBody.NONE, waiting(1, 90), LagCause.UNSUBSCRIBED.code(), 2);

        assertThat(body.summary())
                .extracting("status", "lag", "causes")
                .containsExactly(GroupStatus.IDLE, 10L, Map.of("unsubscribed", List.of("orders")));
        assertThat(list("sort=worst").groups().get(0).group()).isEqualTo("stuck");
    }

    @Test
    void aResetWaitsWhileItIsHeldAndConsumersRun() throws Exception {
        served.store.changeAndWait(TableChange.reset(
                List.of(position(REPORTING, "orders", "stuck", 1, 91), position(REPORTING, "orders", "gone", 0, 21))));

        assertThat(describe("consumerGroup=stuck").summary().causes()).containsOnlyKeys("reset-waiting");
        assertThat(describe("consumerGroup=gone").summary().causes()).isNull();
    }

    /** Reports a reset of a queue without lag, and returns that position. */
    private JsonNode withReset(long code) throws Exception {
        QueueDetails.Client client = new QueueDetails.Client("worker@7", "host:5000");
        QueueDetails details = new QueueDetails(
                false,
                Map.of(),
                Map.of(),
                Map.of("orders@current", List.of(new QueueDetails.Position(0, 0, client))),
                Map.of("orders@current", List.of(new QueueDetails.Cause(0, code))),
                Map.of(),
                Map.of());
        succeeded(broker.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(REPORTING, broker.currentClaim().token(), 2).toFields(),
                new QueueReportBody(false, REPORT.topics(), Map.of(), details).encode()));
        return new JsonMapper()
                .valueToTree(describe("consumerGroup=current").positions().get(0));
    }

    @ParameterizedTest
    @CsvSource({"4, waiting, worker@7, ''", "12, lost, worker@7, reset-lost", "14, followed, '', ''", "99, '', '', ''"})
    void aPositionHasTheStateOfItsReset(long code, String state, String client, String cause) throws Exception {
        JsonNode position = withReset(code);

        assertThat(position.path("cause").asText()).isEqualTo(cause);
        assertThat(position.at("/reset/state").asText()).isEqualTo(state);
        assertThat(position.at("/reset/client").asText()).isEqualTo(client);
    }

    @Test
    void aFollowedResetNeedsNoAttention() throws Exception {
        withReset(14);

        GroupLagBody body = describe("consumerGroup=current");
        assertThat(body.summary().causes()).isNull();
        assertThat(body.steps()).isEmpty();
        assertThat(list("losing=only").groups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {12, 14})
    void aHeldResetWaitsWhateverBecameOfAnEarlierOne(long earlier) throws Exception {
        served.store.changeAndWait(TableChange.reset(List.of(position(REPORTING, "orders", "current", 0, 40))));

        JsonNode position = withReset(earlier);

        assertThat(position.path("cause").asText()).isEmpty();
        assertThat(position.at("/reset/state").asText()).isEqualTo("waiting");
    }

    private JsonNode resetAfter(ResetObservation seen, long target) throws Exception {
        Map<String, List<QueueDetails.Reset>> resets =
                Map.of("orders@current", List.of(new QueueDetails.Reset(0, seen.code(), target, 80)));
        QueueDetails details =
                new QueueDetails(false, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), null, resets, null);
        succeeded(broker.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(REPORTING, broker.currentClaim().token(), 2).toFields(),
                new QueueReportBody(false, REPORT.topics(), Map.of(), details).encode()));
        return new JsonMapper().valueToTree(describe("consumerGroup=current")).findValue("reset");
    }

    @ParameterizedTest
    @CsvSource({"CONTINUED, followed, from", "SOUGHT, chosen, consumerOffset", "UNSEEN, unverified, consumerOffset"})
    void aResetHasTheBrokersObservation(ResetObservation seen, String state, String member) throws Exception {
        assertThat(resetAfter(seen, 20))
                .hasToString("{\"state\":\"%s\",\"observation\":\"%s\",\"target\":20,\"%s\":80}"
                        .formatted(state, seen.token(), member));
    }

    @ParameterizedTest
    @CsvSource({"NOT_PULLING, 40, not-pulling", "NOT_PULLING, 20, ''", "CONTINUED, 40, ''"})
    void aHeldResetHasNoObservationOfAnEarlierOne(ResetObservation seen, long target, String observation)
            throws Exception {
        served.store.changeAndWait(TableChange.reset(List.of(position(REPORTING, "orders", "current", 0, 40))));

        JsonNode reset = resetAfter(seen, target);

        assertThat(reset.path("state").asText()).isEqualTo("waiting");
        assertThat(reset.path("observation").asText()).isEqualTo(observation);
    }

    @Test
    void aSilentBrokersLastReportSaysNothingOfAReset() throws Exception {
        withReset(14);
        new BrokerSession(served, REPORTING).claimed();

        assertThat(new JsonMapper()
                        .valueToTree(describe("consumerGroup=current"))
                        .findValue("reset"))
                .isNull();
    }

    @Test
    void aResetWithoutAHoldWaitsWhileTheBrokerReportsIt() throws Exception {
        assertThat(withCause("stuck", 60_000, waiting(1, 90), LagCause.RESET_WAITING.code(), 2)
                        .positions())
                .last()
                .extracting("status", "cause")
                .containsExactly(GroupStatus.STALLED, "reset-waiting");
    }

    @Test
    void theUnreadMessagesOfARemovedQueueAreCountedApartFromLag() throws Exception {
        assertThat(withCause("current", 60_000, waiting(1, 0), LagCause.REMOVED_QUEUE.code(), 1)
                        .summary())
                .extracting("lag", "stranded")
                .containsExactly(0L, 100L);
        assertThat(describe("consumerGroup=stuck").positions())
                .last()
                .extracting("lag", "stranded", "cause")
                .containsExactly(0L, 10L, "removed-queue");
    }
}
