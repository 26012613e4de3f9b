package io.tidemark.server.handler.lag;

import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.core.protocol.lag.QueueTurns;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message has waited for 50 s in queue 0 of broker-b. Its consumer has queue 1 too, which has just moved. */
class TurnRequestsTest {
    private static final String ROW = "orders@billing";
    private static final QueueDetails.Client CLIENT = new QueueDetails.Client("app@1", "10.0.0.5:4000");

    @AutoClose
    private final ServedStore served = BrokerSession.upgraded(ServedStore.withDefaults());

    private final BrokerSession broker = new BrokerSession(served, "broker-b").claimed();
    private Backlog waiting = new Backlog(0, 40, false, false, 600_000, 50_000, 0, 0);
    private Backlog moving = new Backlog(1, 40, false, false, 600_000, 0, 0, 0);

    TurnRequestsTest() throws Exception {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.LINEAGE));
        succeeded(broker.write(ROW + " 0=40 1=40"));
    }

    private static QueueTurns turns(boolean begun, String worker, long queuedMillis, boolean resetsOnServer) {
        return new QueueTurns(
                Map.of(ROW, List.of(new QueueTurns.Turn(0, begun, 50_000))),
                Map.of("billing", List.of(new QueueTurns.Worker(worker, queuedMillis))),
                resetsOnServer);
    }

    private void report(BrokerSession from, String name, @Nullable QueueTurns turns) throws Exception {
        QueueDetails details = new QueueDetails(
                false,
                Map.of(),
                Map.of("billing", new QueueDetails.Group(1, 0, 0)),
                Map.of(ROW, List.of(new QueueDetails.Position(0, 0, CLIENT), new QueueDetails.Position(1, 0, CLIENT))),
                Map.of(),
                Map.of(ROW, List.of(new QueueDetails.Read(0, 50, QueueDetails.Read.BLOCKED))),
                Map.of(),
                turns,
                Map.of(),
                null);
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of("orders", List.of(new Queue(0, 0, 100), new Queue(1, 0, 100))),
                Map.of(ROW, new LaggingRow(600_000, List.of(waiting, moving))),
                details);
        succeeded(from.call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(name, from.currentClaim().token(), 1).toFields(),
                report.encode()));
    }

    private GroupLagBody describe(@Nullable QueueTurns turns) throws Exception {
        report(broker, "broker-b", turns);
        return GroupLagBody.decode(succeeded(broker.call(
                        RequestCode.DESCRIBE_GROUP_LAG, ServedStore.parseFields("consumerGroup=billing"), new byte[0]))
                .body());
    }

    private static List<String> commands(GroupLagBody body) {
        return body.steps().stream()
                .map(step -> String.join(" ", step.command()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "false, app@1, 60000, OK, ",
        "false, app@1, 20001, OK, ",
        "false, app@1, 20000, STALLED, ",
        "false, app@2, 60000, STALLED, ",
        "true, app@1, 60000, STALLED, 9"
    })
    void aQueueWaitsWhileItsConsumerFinishesEarlierMessages(
            boolean begun, String worker, long queuedMillis, GroupStatus status, @Nullable Long skipRepeats)
            throws Exception {
        GroupLagBody body = describe(turns(begun, worker, queuedMillis, true));

        assertThat(body.summary().status()).isEqualTo(status);
        assertThat(body.positions().get(0).skipRepeats()).isEqualTo(skipRepeats);
    }

    @Test
    void theTimeBeforeTheConsumerGotTheMessageDoesNotCount() throws Exception {
        waiting = new Backlog(0, 40, false, false, 600_000, 600_000, 0, 0);

        assertThat(describe(turns(false, "app@1", 50_000, true)).summary().status())
                .isEqualTo(GroupStatus.OK);
    }

    @Test
    void theEarlierMessagesCanBeOnAnotherBroker() throws Exception {
        report(new BrokerSession(served, "broker-c").claimed(), "broker-c", turns(false, "app@1", 60_000, true));

        GroupLagBody body = describe(turns(false, "app@2", 0, true));

        assertThat(body.summary().status()).isEqualTo(GroupStatus.OK);
        assertThat(body.summary().uncommitted()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"600000, ", "1000, 9"})
    void withoutProofASkipIsOfferedOnlyIfTheConsumerHasNoOtherOldMessage(long ageMillis, @Nullable Long skipRepeats)
            throws Exception {
        moving = new Backlog(1, 40, false, false, ageMillis, 0, 0, 0);

        assertThat(describe(null).positions().get(0).skipRepeats()).isEqualTo(skipRepeats);
    }

    @ParameterizedTest
    @CsvSource({"92, OK", "62, LAGGING"})
    void aWaitingQueueLagsOnlyIfItsTopicDoes(long earlierLagOfOther, GroupStatus status) throws Exception {
        waiting = new Backlog(0, 40, false, false, 600_000, 50_000, 55, 0);
        moving = new Backlog(1, 40, false, false, 600_000, 0, earlierLagOfOther, 32);

        assertThat(describe(turns(false, "app@1", 60_000, true)).summary().status())
                .isEqualTo(status);
    }

    @Test
    void anObserverIsOfferedTheSkipOfMqadmin() throws Exception {
        succeeded(broker.writeObserving());

        assertThat(commands(describe(turns(true, "app@1", 0, true))))
                .last()
                .asString()
                .matches("mqadmin resetOffsetByTime -g billing -t orders -b \\S+:\\d+ -q 0 -o 41 -s now");
    }

    @Test
    void anObserverWithoutServerSideResetsIsOfferedNoReset() throws Exception {
        succeeded(broker.writeObserving());

        assertThat(commands(describe(turns(true, "app@1", 0, false)))).noneMatch(command -> command.contains("reset"));
    }
}
