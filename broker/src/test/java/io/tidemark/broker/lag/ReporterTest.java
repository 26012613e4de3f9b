package io.tidemark.broker.lag;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RecordedLog;
import io.tidemark.broker.wire.MockNode;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.core.protocol.lag.TopicFacts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReporterTest {
    private final MockNode node = new MockNode();
    private final Tidemark tidemark = MockNode.connect(node.address());
    private final RecordedLog log = new RecordedLog();
    private final List<RemotingCommand> reports = new CopyOnWriteArrayList<>();
    private final FakeQueues queues = new FakeQueues();
    private final Questions questions = new Questions();
    private long token = 7;
    private long nanos;
    private final Reporter reporter = new Reporter(
            new LagTracker(
                    () -> Map.of("orders@billing", Map.of(0, 1L)),
                    () -> null,
                    queues,
                    Map::of,
                    (kind, text) -> {},
                    () -> nanos,
                    () -> 0),
            questions,
            tidemark,
            () -> token,
            log);

    ReporterTest() throws IOException {
        queues.end = 5;
        acceptReports();
    }

    private void acceptReports() {
        node.script = request -> {
            reports.add(request);
            return RemotingFrameCodec.encode(RemotingCommand.response(request, 0, null, ExtFields.EMPTY));
        };
    }

    @AfterEach
    void close() throws IOException {
        tidemark.close();
        node.close();
        assertThat(log.errors).isEmpty();
    }

    @Test
    @Timeout(30)
    void aNewTopicGroupOrPullConsumerEndsThePauseAndIsReported() {
        reporter.step();
        queues.topics.addAll(Set.of("unread", "@invalid"));
        reporter.pause(TimeUnit.HOURS.toMillis(1));
        reporter.step();
        queues.groups = Set.of("billing");
        reporter.pause(TimeUnit.HOURS.toMillis(1));
        reporter.step();
        queues.pulling = Set.of("billing");
        reporter.pause(TimeUnit.HOURS.toMillis(1));
        reporter.step();

        assertThat(reports)
                .extracting(ReporterTest::catalog)
                .containsExactly(
                        new BrokerCatalog(Map.of(), Set.of(), Map.of(), Map.of()),
                        new BrokerCatalog(Map.of("unread", 1L), Set.of(), Map.of(), Map.of()),
                        new BrokerCatalog(Map.of("unread", 1L), Set.of("billing"), Map.of(), Map.of()),
                        new BrokerCatalog(
                                Map.of("unread", 1L),
                                Set.of("billing"),
                                Map.of("billing", BrokerCatalog.PULL),
                                Map.of()));
    }

    private static BrokerCatalog catalog(RemotingCommand report) {
        return requireNonNull(
                requireNonNull(QueueReportBody.decode(report.body()).details()).catalog());
    }

    @Test
    @Timeout(30)
    void aQuestionEndsThePauseAndIsAnsweredOnce() {
        reporter.step();
        questions.add(List.of("orders"));
        reporter.pause(TimeUnit.HOURS.toMillis(1));
        reporter.step();
        reporter.step();

        TopicFacts facts = new TopicFacts(
                Map.of("broker-x", "10.0.0.3:10911"),
                List.of(new TopicFacts.Queue(0, 5, 0, queues.storeMillis("orders", 0, 0))));
        assertThat(reports)
                .extracting(report -> catalog(report).asked())
                .containsExactly(Map.of(), Map.of("orders", facts), Map.of());
    }

    @Test
    void reportsOnlyUnderAClaimAndStartsAfreshUnderANewOne() {
        for (long next : new long[] {0, 7, 7, 0, 9}) {
            token = next;
            nanos += TimeUnit.SECONDS.toNanos(5);
            reporter.step();
        }

        assertThat(reports).allMatch(report -> report.code() == RequestCode.REPORT_QUEUES);
        assertThat(reports)
                .map(report -> ReportQueuesRequestHeader.from(report.extFields()))
                .containsExactly(
                        new ReportQueuesRequestHeader("broker-a", 7, 1),
                        new ReportQueuesRequestHeader("broker-a", 7, 2),
                        new ReportQueuesRequestHeader("broker-a", 9, 3));
        assertThat(reports)
                .flatMap(report -> QueueReportBody.decode(report.body()).rows().values())
                .map(row -> row.backlogs().get(0).waitingMillis())
                .containsExactly(0L, 5_000L, 0L);
    }

    @Test
    void aFailureIsLoggedOnceAndSoIsItsEnd() {
        node.script = MockNode.error(14, "UNAVAILABLE", "no leader");
        reporter.step();
        reporter.step();
        acceptReports();
        reporter.step();
        reporter.step();

        assertThat(log.lines).hasSize(2).first().asString().contains("no leader");
    }
}
