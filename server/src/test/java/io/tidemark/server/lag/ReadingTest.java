package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.spelling.GroupPattern;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueDetails.Read;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node derives from a broker's causes, reads and filters, and from successive samples. */
class ReadingTest {
    private static final String ROW = "orders@billing";

    @AutoClose
    private final FakeOffsetStore store = new FakeOffsetStore();

    private long millis;
    private long sequence;
    private long end = 100;
    private Backlog backlog = new Backlog(0, 40, false, false, 60_000, 60_000, 0, 0);
    private final Map<String, QueueDetails.Group> running = new HashMap<>();
    private final Map<String, List<QueueDetails.Cause>> causes = new HashMap<>();
    private final Map<String, List<Read>> reads = new HashMap<>();
    private final Map<String, List<String>> filters = new HashMap<>();

    @AutoClose
    private NodeLag lag = node(new MeteredGroups(1, false));

    private NodeLag node(MeteredGroups metered) {
        return new NodeLag(store, metered, () -> 120_000 + millis, () -> millis * 1_000_000);
    }

    @BeforeEach
    void claim() {
        store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "10.0.0.8:10911", 1, false)));
        commit("billing", 40);
    }

    private void commit(String group, long offset) {
        store.commitAndWait(List.of(new Position(PositionKey.of("", "orders", group, 0), offset)));
    }

    /** Takes a sample after 10 s. By default, a message has waited for a minute at offset 40. */
    private LagSample sample() {
        millis += 10_000;
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of("orders", List.of(new Queue(0, 0, end))),
                Map.of(ROW, new LaggingRow(60_000, List.of(backlog))),
                new QueueDetails(false, Map.of(), running, Map.of(), causes, reads, filters));
        assertThat(lag.report("", store.claims().get(0).token(), ++sequence, report.encode())
                        .join())
                .isEmpty();
        lag.sample();
        return lag.latest();
    }

    private LagSample.Group billing() {
        return sample().worst().get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP_MISSING, 40, STALLED",
        "PAUSED, 40, STOPPED",
        "READ_FORBIDDEN, 40, STOPPED",
        "BROADCASTING, 40, IDLE",
        "RESET_LOST, 100, IDLE"
    })
    void aCauseDecidesTheStatus(LagCause cause, long offset, GroupStatus status) {
        commit("billing", offset);
        causes.put(ROW, List.of(new QueueDetails.Cause(0, cause.code())));

        LagSample.Group group = billing();

        assertThat(group.status()).isEqualTo(status);
        assertThat(group.reading().causes()).containsExactly(cause.token());
    }

    @Test
    void theLagIsTheBrokersWhileTheStoredOffsetIsFrozen() {
        backlog = new Backlog(0, 93, false, false, 1_000, 0, 0, 0);

        assertThat(billing().lag()).isEqualTo(7);
    }

    @Test
    void aFrozenOffsetHasNoLagIfTheBrokerReportsNone() {
        backlog = new Backlog(1, 0, false, false, 1_000, 0, 0, 0);
        running.put("billing", new QueueDetails.Group(1, 0, 0));
        assertThat(billing().lag()).isZero();

        running.clear();
        assertThat(sample().worst()).allMatch(group -> group.lag() == UNKNOWN);
    }

    @Test
    void differentFiltersAreAnAlarmWithoutLag() {
        commit("billing", 100);
        filters.put(ROW, List.of("A", "B"));

        LagSample.Group group = billing();

        assertThat(group.status()).isEqualTo(GroupStatus.STALLED);
        assertThat(group.reading().causes()).containsExactly("mixed-filters");
    }

    @ParameterizedTest
    @CsvSource({"0, 70", "1, 70", "2, 0", "9, 0"})
    void countsWhatIsReadButNotCommitted(long kind, long uncommitted) {
        end = 200;
        reads.put(ROW, List.of(new Read(0, 110, kind)));

        assertThat(billing().reading().uncommitted()).isEqualTo(uncommitted);
    }

    @Test
    void ratesFollowTheQueuesAndTheReadsOfAJobThatDoesNotCommit() {
        end = 1_000;
        assertThat(billing().reading().rates()).isEqualTo(GroupRates.UNKNOWN);
        for (int step = 1; step <= 10; step++) {
            end += 10;
            reads.put(ROW, List.of(new Read(0, 40 + 30L * step, Read.UNCOMMITTED)));
            sample();
        }

        assertThat(lag.rates("billing")).isEqualTo(new GroupRates(1, 3, (1_100 - 340) / 2 * 1_000));
    }

    @Test
    void aRewindRestartsTheRatesAndAGroupThatFallsBehindNeverCatchesUp() {
        sample();
        commit("billing", 10);
        backlog = new Backlog(0, 10, true, false, 60_000, 0, 0, 0);
        assertThat(billing().reading().rates()).isEqualTo(GroupRates.UNKNOWN);

        end += 50;
        commit("billing", 20);
        backlog = new Backlog(0, 20, true, false, 60_000, 0, 0, 0);
        assertThat(billing().reading().rates()).isEqualTo(new GroupRates(5, 1, UNKNOWN));
    }

    @ParameterizedTest
    @CsvSource({"PAUSED, 3599999, true", "PAUSED, 3600000, false", "GROUP_MISSING, 3600000, true"})
    void onlyAGroupThatHasBeenStoppedForAnHourNeedsNoAttention(LagCause cause, long idleMillis, boolean needsAttention)
            throws Exception {
        causes.put(ROW, List.of(new QueueDetails.Cause(0, cause.code())));
        sample();
        FrozenOffsets table = lag.readTable();
        GroupTally tally = requireNonNull(
                TableTally.of(table, lag.view(), table::release).groups().get("billing"));

        GroupLagSummary summary =
                tally.summary(LagSeries.EMPTY, GroupRates.UNKNOWN, status -> status, tally.movedMillis() + idleMillis);

        assertThat(summary.needsAttention()).isEqualTo(needsAttention);
    }

    @Test
    void aGroupThatHasJustStoppedKeepsItsSeriesAmongAbandonedOnesWithMoreLag() {
        commit("billing", 100);
        commit("abandoned", 0);
        running.put("billing", new QueueDetails.Group(1, 0, 0));
        assertThat(billing().name()).isEqualTo("billing");

        running.clear();
        assertThat(billing().name()).isEqualTo("billing");
        assertThat(lag.latest().omittedRunning()).isZero();
    }

    @Test
    void onlyARunningGroupThatNoPatternExcludesCountsAsLeftOut() {
        List<String> groups = List.of("billing", "billing-2", "billing-test", "other");
        groups.forEach(group -> commit(group, 50));
        groups.forEach(group -> running.put(group, new QueueDetails.Group(1, 0, 0)));
        lag.close();
        lag = node(new MeteredGroups(
                1,
                false,
                List.of(new GroupPattern("billing*")),
                List.of(new GroupPattern("*-test")),
                List.of(
                        new MeteredGroups.Limit(new GroupPattern("b*"), new LagLimit(7, UNKNOWN)),
                        new MeteredGroups.Limit(new GroupPattern("*"), new LagLimit(9, 60_000)))));

        assertThat(billing().reading().limit()).isEqualTo(new LagLimit(7, 60_000));
        assertThat(lag.latest().omitted()).isEqualTo(3);
        assertThat(lag.latest().omittedRunning()).isEqualTo(1);
    }

    @Test
    void aStalledGroupHasNoTimeToCatchUpAlthoughItsLagFalls() {
        end = 1_000;
        sample();
        reads.put(ROW, List.of(new Read(0, 140, Read.UNCOMMITTED)));
        LagSample.Group group = billing();
        assertThat(group.status()).isEqualTo(GroupStatus.STALLED);
        assertThat(group.reading().rates()).isEqualTo(new GroupRates(0, 10, UNKNOWN));
    }

    @Test
    void aLaggingGroupStillLagsUntilTheNextMasterHasMeasuredIt() {
        backlog = new Backlog(0, 40, false, false, 90_000, 0, 50, 10);
        assertThat(billing().status()).isEqualTo(GroupStatus.LAGGING);

        store.changeAndWait(
                TableChange.claim("", store.claims().get(0).token(), new Claimant(0, "10.0.0.9:10911", 2, false)));
        backlog = new Backlog(0, 40, false, false, 90_000, 0, 0, 0);
        assertThat(billing().status()).isEqualTo(GroupStatus.LAGGING);

        backlog = new Backlog(0, 40, false, false, 90_000, 0, 80, 30);
        assertThat(billing().status()).isEqualTo(GroupStatus.OK);
    }
}
