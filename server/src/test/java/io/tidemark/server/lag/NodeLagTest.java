package io.tidemark.server.lag;

import static io.tidemark.core.protocol.lag.QueueReportBody.NONE;
import static io.tidemark.server.lag.PositionStanding.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.core.protocol.lag.QueueTurns;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.server.lag.LagSample.Group;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.table.Claimant;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds reports to a node on a simulated clock. */
class NodeLagTest {
    private static final String BROKER = "broker-b";
    private static final String GROUP = "billing";
    private static final String TOPIC = "orders";

    /** The time of all entries in the fake store. */
    private static final long TABLE_MILLIS = 1_000;

    private static final LagSample.Reading NO_READING =
            new LagSample.Reading(0, 0, GroupRates.UNKNOWN, LagLimit.NONE, Set.of());

    private final FakeOffsetStore store = new FakeOffsetStore();
    private final AtomicLong elapsedMillis = new AtomicLong();
    private final NodeLag lag = newLag();
    private long token;
    private long sequence;

    private NodeLag newLag() {
        return new NodeLag(
                store,
                new MeteredGroups(2, true),
                () -> TABLE_MILLIS + elapsedMillis.get(),
                () -> elapsedMillis.get() * 1_000_000);
    }

    @BeforeEach
    void claim() {
        claimAgain();
    }

    @AfterEach
    void close() {
        lag.close();
        store.close();
    }

    private void claimAgain() {
        store.changeAndWait(TableChange.claim(BROKER, token, new Claimant(0, "10.0.0.8:10911", token + 1, false)));
        token = store.claims().get(0).token();
    }

    private void commit(String topic, String group, int queueId, long offset) {
        store.commitAndWait(List.of(new Position(PositionKey.of(BROKER, topic, group, queueId), offset)));
    }

    /** Encodes a report in which the queues 0 and 1 of a topic hold the offsets 10 to 99. */
    private static byte[] body(String topic, Map<String, LaggingRow> rows) {
        return new QueueReportBody(false, Map.of(topic, List.of(new Queue(0, 10, 100), new Queue(1, 10, 100))), rows)
                .encode();
    }

    private void report(String topic, long activeMillis, Backlog... backlogs) {
        byte[] body = body(topic, Map.of(topic + '@' + GROUP, new LaggingRow(activeMillis, List.of(backlogs))));
        assertThat(lag.report(BROKER, token, ++sequence, body).join()).isEmpty();
    }

    private static Backlog waiting(long offset, long millis) {
        return new Backlog(0, offset, false, false, 45_000, millis, 0, 0);
    }

    /** Returns the group as a report without details gives it. */
    private static Group known(GroupStatus status, long lag, long lagMillis) {
        return new Group(GROUP, status, lag, lagMillis, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, NO_READING);
    }

    private void report(QueueDetails details, long activeMillis, Backlog... backlogs) {
        QueueReportBody plain = QueueReportBody.decode(
                body(TOPIC, Map.of(TOPIC + '@' + GROUP, new LaggingRow(activeMillis, List.of(backlogs)))));
        byte[] body = new QueueReportBody(false, plain.topics(), plain.rows(), details).encode();
        assertThat(lag.report(BROKER, token, ++sequence, body).join()).isEmpty();
    }

    private static QueueDetails details(Map<String, Long> readable, Map<String, QueueDetails.Group> groups) {
        return new QueueDetails(false, readable, groups, Map.of(), Map.of(), Map.of(), Map.of());
    }

    private void stall() {
        commit(TOPIC, GROUP, 0, 40);
        report(TOPIC, 90_000, waiting(40, 30_000));
    }

    private static Group sampled(NodeLag node) {
        node.sample();
        return node.latest().worst().get(0);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "stuck,                       40, 40, 20000, 30000,  0,  0, false, false, STALLED",
        "no consumer,                 40, 40,    -1, 30000,  0,  0, false, false, STOPPED",
        "consumer has just started,   40, 40, 15000, 90000,  0,  0, false, false, STOPPED",
        "message has just arrived,    40, 40, 90000, 25000,  0,  0, false, false, OK",
        "moved since the report,      41, 40, 90000, 90000,  0,  0, false, false, OK",
        "behind and falling back,     40, 40, 90000,     0, 50, 20, false, false, LAGGING",
        "behind but catching up,      40, 40, 90000,     0, 70, 20, false, false, OK",
        "lag rises but is recent,     40, 40, 90000,     0, 50, 50, false, false, OK",
        "rewound,                     40, 40, 90000,     0, 50, 20, true,  false, REWOUND",
        "rewound and then stuck,      40, 40, 90000, 30000,  0,  0, true,  false, STALLED",
        "only other tags,             40, 40, 90000,     0, 50,  0, false, true,  IDLE",
        "caught up since the report, 100, 40, 90000, 90000,  0,  0, false, false, IDLE"
    })
    void derivesTheStatus(
            String name,
            long offset,
            long reported,
            long active,
            long waiting,
            long earlierLag,
            long consumed,
            boolean rewound,
            boolean filtered,
            GroupStatus expected) {
        commit(TOPIC, GROUP, 0, offset);
        elapsedMillis.addAndGet(120_000);
        report(TOPIC, active, new Backlog(0, reported, rewound, filtered, 1, waiting, earlierLag, consumed));

        assertThat(sampled(lag).status()).as(name).isEqualTo(expected);
    }

    @Test
    void oneStuckQueueStallsAGroupWhoseOtherQueuesMove() {
        commit(TOPIC, GROUP, 0, 40);
        commit(TOPIC, GROUP, 1, 95);
        report(TOPIC, 90_000, waiting(40, 30_000), new Backlog(1, 95, false, false, 20, 0, 0, 0));

        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.STALLED, 65, 45_000));
    }

    @Test
    void aGrowingLagOfThirtySecondsIsLaggingAlthoughTheEarlierEndWasPassed() {
        commit(TOPIC, GROUP, 0, 40);
        report(TOPIC, 90_000, new Backlog(0, 40, false, false, 30_000, 0, 30, 35));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.LAGGING);

        report(TOPIC, 90_000, new Backlog(0, 40, false, false, 30_000, 0, 70, 35));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.OK);
    }

    @Test
    void aGroupWithoutLagIsOkAndThenIdle() {
        commit(TOPIC, GROUP, 0, 100);
        report(TOPIC, 90_000);
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.OK, 0, 0));
        elapsedMillis.addAndGet(3_600_000);
        report(TOPIC, 90_000);
        assertThat(sampled(lag))
                .extracting(Group::status, Group::lag, Group::lagMillis)
                .containsExactly(GroupStatus.IDLE, 0L, 0L);
    }

    @Test
    void expiredMessagesAreNotLag() {
        commit(TOPIC, GROUP, 0, 2);
        report(TOPIC, NONE, waiting(2, 0));
        assertThat(sampled(lag).lag()).isEqualTo(90);
    }

    @Test
    void aResetIsRewoundBeforeTheNextReport() {
        commit(TOPIC, GROUP, 0, 40);
        report(TOPIC, NONE, waiting(40, 90_000));
        store.changeAndWait(TableChange.reset(List.of(new Position(PositionKey.of(BROKER, TOPIC, GROUP, 0), 20))));
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.REWOUND, 80, UNKNOWN));
    }

    @Test
    void aResetDoesNotMakeAStoppedGroupOk() {
        store.changeAndWait(TableChange.reset(List.of(new Position(PositionKey.of(BROKER, TOPIC, GROUP, 0), 40))));
        report(TOPIC, NONE, waiting(40, 0));
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.STOPPED, 60, 45_000));
    }

    @Test
    void aGroupsOwnDeadLettersAreLagOnlyWhileItConsumesThem() {
        String deadLetters = "%DLQ%" + GROUP;
        commit(deadLetters, GROUP, 0, 40);
        report(deadLetters, NONE, waiting(40, 90_000));
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.IDLE, 0, 0));
        report(deadLetters, 90_000, waiting(40, 90_000));
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.STALLED, 60, 45_000));
    }

    @Test
    void aPartlyReportedGroupHasALowerBoundButNeverZero() {
        commit(TOPIC, GROUP, 0, 100);
        commit(TOPIC, GROUP, 7, 1);
        report(TOPIC, NONE);
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.OK, UNKNOWN, UNKNOWN));
        commit(TOPIC, GROUP, 0, 40);
        assertThat(sampled(lag).lag()).isEqualTo(60);
    }

    @Test
    void lagIsUnknownOnceTheReportHasExpiredAndTheSeriesShowsThat() {
        commit(TOPIC, GROUP, 0, 40);
        report(TOPIC, NONE, waiting(40, 0));
        elapsedMillis.addAndGet(19_999);
        lag.sample();
        elapsedMillis.addAndGet(1);
        lag.sample();

        assertThat(lag.latest().worst()).map(Group::unknownMillis).containsExactly(20_000L);
        assertThat(lag.latest().statuses().values()).containsOnly(0L);
        assertThat(lag.series(GROUP).lags()).containsExactly(60L, LagSeries.UNKNOWN);
    }

    @Test
    void aDeadBrokersGroupKeepsItsLastStatusAndLagUntilTheBrokerIsForgotten() {
        stall();
        for (int hours = 1; hours <= 2; hours++) {
            elapsedMillis.addAndGet(3_600_000);
            assertThat(sampled(lag))
                    .extracting(Group::status, Group::lag, Group::lagMillis, Group::unknownMillis)
                    .containsExactly(GroupStatus.STALLED, 60L, 45_000L, hours * 3_600_000L);
        }
        assertThat(lag.latest().unknown()).isEqualTo(1);
        assertThat(lag.latest().statuses()).containsEntry(GroupStatus.STALLED, 1L);

        store.changeAndWait(TableChange.forget(BROKER));
        lag.sample();
        assertThat(lag.latest()).isEqualTo(LagSample.NONE);
    }

    @Test
    void aNodeThatHasRestartedHasNoLastStatus() {
        stall();
        try (NodeLag restarted = newLag()) {
            restarted.sample();
            elapsedMillis.addAndGet(10_000);

            assertThat(sampled(restarted))
                    .extracting(Group::status, Group::lag, Group::unknownMillis)
                    .containsExactly(null, UNKNOWN, 10_000L);
            assertThat(restarted.latest().statuses().values()).containsOnly(0L);
        }
    }

    @Test
    void oneSilentBrokerMakesAGroupUnknownUnlessAnotherReportsItStalled() {
        store.changeAndWait(TableChange.claim("silent", 0, new Claimant(0, "10.0.0.9:10911", 1, false)));
        store.commitAndWait(List.of(new Position(PositionKey.of("silent", TOPIC, GROUP, 0), 1)));
        commit(TOPIC, GROUP, 0, 100);
        commit(TOPIC, GROUP, 1, 100);
        report(details(Map.of(), Map.of(GROUP, new QueueDetails.Group(1, 9, 0))), NONE);
        assertThat(sampled(lag))
                .extracting(Group::status, Group::unknownMillis, Group::deadLetters)
                .containsExactly(null, 0L, UNKNOWN);

        stall();
        assertThat(sampled(lag)).isEqualTo(known(GroupStatus.STALLED, 60, 45_000));
    }

    @Test
    void aFailedSampleKeepsTheGroupsAsUnknown() {
        stall();
        lag.sample();
        store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "loading"));

        assertThat(sampled(lag))
                .extracting(Group::status, Group::unknownMillis)
                .containsExactly(GroupStatus.STALLED, RecentLag.STEP_MILLIS);
    }

    @Test
    void aStalledQueueStaysStalledWhileItsRestartedBrokerMeasuresFromZero() {
        stall();
        for (int restarts = 0; restarts < 2; restarts++) {
            elapsedMillis.addAndGet(300_000);
            lag.sample();
            claimAgain();
            report(TOPIC, NONE, waiting(40, 0));
            assertThat(sampled(lag)).isEqualTo(known(GroupStatus.STALLED, 60, 45_000));
        }
        for (long millis = 15_000; millis <= 60_000; millis += 15_000) {
            elapsedMillis.addAndGet(15_000);
            report(TOPIC, NONE, waiting(40, millis));
            assertThat(sampled(lag).status()).isEqualTo(millis < 60_000 ? GroupStatus.STALLED : GroupStatus.STOPPED);
        }
    }

    /** Reports a message that has waited for 50 s, while its consumer finishes earlier ones. */
    private void waitForTurn() {
        String row = TOPIC + '@' + GROUP;
        commit(TOPIC, GROUP, 0, 40);
        QueueDetails details = new QueueDetails(
                false,
                Map.of(),
                Map.of(),
                Map.of(row, List.of(new QueueDetails.Position(0, 0, new QueueDetails.Client("app", "address")))),
                Map.of(),
                Map.of(),
                Map.of(),
                new QueueTurns(
                        Map.of(row, List.of(new QueueTurns.Turn(0, false, 50_000))),
                        Map.of(GROUP, List.of(new QueueTurns.Worker("app", 60_000))),
                        true),
                Map.of(),
                null);
        report(details, 90_000, waiting(40, 50_000));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.OK);
    }

    @Test
    void aQueueThatWaitsForItsTurnIsNotStalledWhileItsBrokerIsDown() {
        waitForTurn();
        elapsedMillis.addAndGet(60_000);
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.OK);
    }

    @Test
    void aQueueThatWaitsForItsTurnIsNotStalledAfterAFailover() {
        waitForTurn();
        claimAgain();
        report(TOPIC, 0, waiting(40, 0));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.OK);
    }

    @Test
    void aQueueThatMovesAfterItsBrokersRestartIsOkAtOnce() {
        stall();
        claimAgain();
        commit(TOPIC, GROUP, 0, 41);
        report(TOPIC, 0, waiting(41, 0));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.OK);
    }

    @Test
    void lagFollowsTheReadableQueues() {
        commit(TOPIC, GROUP, 0, 100);
        Backlog unread = new Backlog(1, 0, false, false, 45_000, 30_000, 0, 0);
        report(details(Map.of(), Map.of()), NONE, unread);
        assertThat(sampled(lag)).extracting(Group::status, Group::lag).containsExactly(GroupStatus.STOPPED, 90L);
        report(details(Map.of(), Map.of()), 90_000, unread);
        assertThat(sampled(lag)).extracting(Group::status, Group::lag).containsExactly(GroupStatus.OK, 90L);

        report(details(Map.of(TOPIC, 1L), Map.of()), NONE);
        assertThat(sampled(lag).lag()).isZero();
        commit(TOPIC, GROUP, 1, 20);
        assertThat(sampled(lag).lag()).isZero();
    }

    @Test
    void deadLettersCountOncePerBrokerAndRankAGroupBeforeHealthyOnes() {
        commit(TOPIC, GROUP, 0, 100);
        commit(TOPIC, GROUP, 1, 100);
        commit("%RETRY%" + GROUP, GROUP, 0, 0);
        commit(TOPIC, "busy", 0, 20);
        report(details(Map.of(), Map.of(GROUP, new QueueDetails.Group(3, 200, 40))), NONE);

        assertThat(sampled(lag))
                .extracting(Group::name, Group::consumers, Group::deadLetters, Group::deadLettersPerMinute)
                .containsExactly(GROUP, 3L, 200L, 40L);
        elapsedMillis.addAndGet(20_000);
        lag.sample();
        assertThat(lag.latest().worst().get(1))
                .extracting(Group::name, Group::consumers, Group::deadLetters, Group::deadLettersPerMinute)
                .containsExactly(GROUP, UNKNOWN, 200L, UNKNOWN);
    }

    @Test
    void theMetricsPerTopicHaveTheRowsWithTheHighestLagWithinTheSameBound() {
        Map<String, List<Queue>> topics = new HashMap<>();
        for (int end = 1; end <= 3; end++) {
            commit("t" + end, GROUP, 0, 0);
            topics.put("t" + end, List.of(new Queue(0, 0, end)));
        }
        assertThat(lag.report(BROKER, token, 1, new QueueReportBody(false, topics, Map.of()).encode())
                        .join())
                .isEmpty();
        lag.sample();

        assertThat(lag.latest().rows())
                .map(LagSample.Row::key)
                .containsExactly("t3@billing@broker-b", "t2@billing@broker-b");
    }

    @Test
    void aDeposedMasterIsFencedAndItsLastReportGivesOnlyTheLastKnownStatus() {
        stall();
        long deposed = token;
        claimAgain();

        assertThat(sampled(lag).unknownMillis()).isZero();
        assertThat(lag.report(BROKER, deposed, 9, body(TOPIC, Map.of())).join())
                .map(StoreFailure::kind)
                .contains(FailureKind.FENCED);
        assertThat(sampled(lag))
                .extracting(Group::status, Group::unknownMillis)
                .containsExactly(GroupStatus.STALLED, 0L);
    }

    @Test
    void aDelayedReportDoesNotReplaceALaterOne() {
        commit(TOPIC, GROUP, 0, 40);
        sequence = 5;
        report(TOPIC, NONE, waiting(40, 30_000));
        sequence = 4;
        report(TOPIC, NONE, waiting(40, 25_000));
        assertThat(sampled(lag).status()).isEqualTo(GroupStatus.STOPPED);
    }

    @Test
    void anotherMemberGivesTheSameResult() {
        commit(TOPIC, GROUP, 0, 40);
        OneOtherMember peers = new OneOtherMember();
        try (NodeLag other = newLag()) {
            lag.start(peers);
            other.start(peers);
            report(TOPIC, 90_000, waiting(40, 30_000));
            peers.delivered.join();

            assertThat(sampled(other)).isEqualTo(sampled(lag));
        }
    }

    @Test
    void theMetricsHaveOnlyTheWorstGroupsAndCountTheOthers() {
        commit(TOPIC, GROUP, 0, 90);
        commit(TOPIC, "far-behind", 0, 20);
        commit(TOPIC, "near", 0, 99);
        commit("unreported", "elsewhere", 0, 1);
        report(TOPIC, 90_000, waiting(90, 30_000));
        lag.sample();

        assertThat(lag.latest().worst()).map(Group::name).containsExactly(GROUP, "far-behind");
        assertThat(lag.latest().omitted()).isEqualTo(1);
        assertThat(lag.latest().statuses()).containsEntry(GroupStatus.OK, 3L).containsEntry(GroupStatus.STOPPED, 0L);
    }

    @Test
    void movesAreKnownSinceTheNodesStart() {
        long started = lag.view().nowMillis();
        elapsedMillis.addAndGet(3_600_000);

        assertThat(lag.movesKnownSinceMillis()).isEqualTo(started);
    }

    /** Delivers each message to the handler that was registered last for its channel. */
    private static final class OneOtherMember implements PeerMessages {
        volatile CompletableFuture<byte[]> delivered = new CompletableFuture<>();
        private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers = new ConcurrentHashMap<>();

        @Override
        public void serve(String channel, Function<byte[], CompletableFuture<byte[]>> served) {
            handlers.put(channel, served);
        }

        @Override
        public List<String> others() {
            return List.of("127.0.0.1:10912");
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String channel, byte[] request, Duration timeout) {
            delivered = handlers.getOrDefault(channel, CompletableFuture::completedFuture)
                    .apply(request);
            return delivered;
        }
    }
}
