package io.tidemark.server.handler.history;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.HistoryPartHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.SamplesBody;
import io.tidemark.history.AsOf;
import io.tidemark.history.EventFilter;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.AccountFixture;
import io.tidemark.server.remoting.AccountSession;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.ScriptedHistory;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryRequestsTest extends AccountFixture {

    private static final PositionKey BILLING = PositionKey.of("b", "orders", "billing", 3);
    private static final PositionKey PAYROLL = PositionKey.of("", "salaries", "payroll", 0);

    @AutoClose
    final CapturedLog log = new CapturedLog(AuditLog.LOGGER, Level.INFO);

    final ScriptedHistory history = new ScriptedHistory();

    @BeforeEach
    void prepareStore() {
        served.store.historyIs(history);
    }

    private static RecordedEvent event(long revision, boolean truncated, PositionKey... keys) {
        return new RecordedEvent(
                revision,
                1_000,
                new Author(ChangeKind.UNDO, "ops", "10.0.0.7", "why", 77, 5),
                "",
                9,
                truncated,
                Arrays.stream(keys)
                        .map(key -> new RecordedEvent.Change(key, 8, -1))
                        .toList());
    }

    @Test
    void eventsAreReadInTheRequestedRange() throws Exception {
        history.events.add(event(7, false, BILLING));
        history.next = "c2";

        RemotingCommand response = as("reader")
                .call(
                        RequestCode.READ_HISTORY,
                        "consumerGroup=billing topic=orders sinceMillis=1 untilMillis=2 after=c1 max=3");

        assertThat(AccountSession.revisionOf(response)).isEqualTo(ScriptedHistory.REVISION);
        assertThat(history.reads).containsExactly(List.of(new HistoryRange("billing", "orders", 1, 2), "c1", 3));
        EventsBody.Event expected = new EventsBody.Event(
                7,
                1_000,
                "UNDO",
                "ops",
                "10.0.0.7",
                "why",
                77,
                5,
                9,
                List.of(new EventsBody.Change("b", "orders", "billing", 3, 8, -1)));
        assertThat(EventsBody.decode(response.body()))
                .isEqualTo(new EventsBody(List.of(expected), ScriptedHistory.KNOWN_SINCE_MILLIS, true, "c2"));
    }

    @Test
    void theEventsOfAllGroupsAreLimitedToWhatTheAccountMayRead() throws Exception {
        Author cloner = new Author(ChangeKind.CLONE, "ops", "", "", 0, 0);
        List<RecordedEvent.Change> changes = List.of(new RecordedEvent.Change(BILLING, 8, 9));
        history.events.add(new RecordedEvent(7, 1_000, cloner, "from group payroll", 9, false, changes, "billing"));

        RemotingCommand restricted = succeeded(as("reader").call(RequestCode.READ_HISTORY, "search=Bill kind=clone"));
        RemotingCommand full = succeeded(ops.call(RequestCode.READ_HISTORY, "max=5"));

        HistoryRange range = (HistoryRange) history.reads.get(0).get(0);
        EventFilter.Scope readable = range.filter().readable();
        assertThat(range)
                .isEqualTo(HistoryRange.of(OffsetHistory.ALL_GROUPS)
                        .with(new EventFilter("bill", ChangeKind.CLONE, false, readable)));
        assertThat(readable.includes("orders", "billing")).isTrue();
        assertThat(readable.includes("", "billing")).isFalse();
        assertThat(readable.includes("orders", "payroll")).isFalse();
        assertThat(EventsBody.decode(restricted.body()).events())
                .map(event -> event.group() + "," + event.subject() + "," + event.positions())
                .containsExactly("billing,,1");
        assertThat(EventsBody.decode(full.body()).events())
                .map(event -> event.group() + "," + event.subject() + "," + event.positions())
                .containsExactly("billing,from group payroll,9");
    }

    @Test
    void samplesHaveTheSamplesTimeAndPastOffsetsTheirOwn() throws Exception {
        KnownOffset known = new KnownOffset(BILLING, 8, 6, 900);
        history.samples.add(new HistorySample(7, 1_000, List.of(known)));
        history.offsets.add(known);

        RemotingCommand samples =
                succeeded(ops.call(RequestCode.READ_HISTORY, "consumerGroup=billing samples=true stepMillis=60000"));
        RemotingCommand past = succeeded(ops.call(RequestCode.READ_AS_OF, "consumerGroup=billing timeMillis=950"));
        succeeded(as("reader").call(RequestCode.READ_AS_OF, "consumerGroup=billing topic=orders revision=6 after=c1"));

        assertThat(SamplesBody.decode(samples.body()).samples())
                .containsExactly(new SamplesBody.Sample("b", "orders", 3, 8, 7, 1_000, ""));
        assertThat(SamplesBody.decode(past.body()).samples())
                .containsExactly(new SamplesBody.Sample("b", "orders", 3, 8, 6, 900, ""));
        assertThat(history.reads)
                .containsExactly(
                        List.of(HistoryRange.of("billing"), 60_000L, "", 1_000),
                        List.of("billing", "", AsOf.time(950), ""),
                        List.of("billing", "orders", AsOf.revision(6), "c1"));
    }

    @Test
    void anOperationNeedsThePermissionForAllItsPositions() throws Exception {
        history.events.addAll(List.of(event(1, false, BILLING), event(2, false, BILLING, PAYROLL), event(3, false)));
        AccountSession reader = as("reader");

        succeeded(reader.call(RequestCode.READ_OPERATION, "revision=1"));
        for (String revision : List.of("revision=2", "revision=3")) {
            RemotingCommand response = reader.call(RequestCode.READ_OPERATION, revision);

            assertThat(errorOf(response)).isEqualTo(ErrorKind.NO_PERMISSION);
            assertThat(response.remark()).contains("account=reader", revision).doesNotContain("payroll");
            succeeded(ops.call(RequestCode.READ_OPERATION, revision));
        }

        await().until(() -> log.lines().size() == 2);
        assertThat(log.lines())
                .allSatisfy(line -> assertThat(line).contains("reader", "READ_OPERATION", "NO_PERMISSION"));
    }

    @Test
    void anUnknownOperationIsNotFoundAndATruncatedOneIsIncomplete() throws Exception {
        history.events.add(event(1, true, BILLING));

        assertThat(errorOf(ops.call(RequestCode.READ_OPERATION, "revision=2"))).isEqualTo(ErrorKind.NOT_FOUND);
        assertThat(ops.call(RequestCode.READ_OPERATION, "revision=2")
                        .extFields()
                        .get("complete"))
                .isEqualTo("true");
        assertThat(EventsBody.decode(ops.call(RequestCode.READ_OPERATION, "revision=1")
                                .body())
                        .complete())
                .isFalse();
    }

    @Test
    void everyPartOfAnExportReleasesItsPermit() throws Exception {
        history.next = "c2";

        for (int part = 0; part < 40; part++) {
            RemotingCommand response = succeeded(ops.call(RequestCode.EXPORT_HISTORY, "after=c1"));

            assertThat(HistoryPartHeader.from(response.extFields()))
                    .isEqualTo(new HistoryPartHeader(ScriptedHistory.REVISION, "c2"));
            assertThat(response.body()).asString(StandardCharsets.UTF_8).isEqualTo("after c1");
        }
    }

    @Test
    void forbiddenAndInvalidReadsDoNotReachTheHistory() throws Exception {
        AccountSession reader = as("reader");

        assertThat(List.of(
                        reader.call(RequestCode.READ_HISTORY, "consumerGroup=billing"),
                        reader.call(RequestCode.READ_HISTORY, "consumerGroup=payroll topic=orders"),
                        reader.call(RequestCode.READ_HISTORY, "bname=broker-b"),
                        as("owner").call(RequestCode.READ_HISTORY, "bname=broker-b"),
                        reader.call(RequestCode.READ_AS_OF, "consumerGroup=billing revision=1"),
                        reader.call(RequestCode.READ_HISTORY, "consumerGroup=billing status=deleted"),
                        as("owner").call(RequestCode.READ_AS_OF, "revision=1"),
                        as("owner").call(RequestCode.READ_AS_OF, "topic=orders revision=1"),
                        as("owner").call(RequestCode.EXPORT_HISTORY, "")))
                .extracting(BrokerSession::errorOf)
                .containsOnly(ErrorKind.NO_PERMISSION);
        assertThat(List.of(
                        ops.call(RequestCode.READ_HISTORY, "consumerGroup="),
                        ops.call(RequestCode.READ_HISTORY, "consumerGroup=g topic=a@b"),
                        ops.call(RequestCode.READ_HISTORY, "consumerGroup=g max=10001"),
                        ops.call(RequestCode.READ_HISTORY, "consumerGroup=g sinceMillis=2 untilMillis=1"),
                        ops.call(RequestCode.READ_HISTORY, "consumerGroup=*"),
                        ops.call(RequestCode.READ_HISTORY, "samples=true"),
                        ops.call(RequestCode.READ_HISTORY, "kind=removal"),
                        ops.call(RequestCode.READ_HISTORY, "status=stalled"),
                        ops.call(RequestCode.READ_HISTORY, "status=deleted topic=orders"),
                        ops.call(RequestCode.READ_AS_OF, "consumerGroup= revision=1"),
                        ops.call(RequestCode.READ_AS_OF, "consumerGroup=g"),
                        ops.call(RequestCode.READ_AS_OF, "consumerGroup=g revision=1 timeMillis=1"),
                        ops.call(RequestCode.READ_OPERATION, "revision=0")))
                .extracting(BrokerSession::errorOf)
                .containsOnly(ErrorKind.INVALID_FIELD);
        assertThat(history.reads).isEmpty();
    }
}
