package io.tidemark.server.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.advice.Repeats;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.Claimant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node makes of the reports of an observing master without a slave, whose RocketMQ cluster also has broker-b. */
class PilotTest {
    @AutoClose
    private final FakeOffsetStore store = new FakeOffsetStore();

    private static final long START_MILLIS = 1_800_000_000_000L;

    private long nowMillis;
    private long session = 1;
    private long sequence;
    private long slaveRepeats;
    private String mode = "observe";
    private String kind = "observing";
    private boolean knowsRetirement;
    private boolean namesGroups = true;
    private BrokerMembers node = startNode();

    @BeforeEach
    void claim() {
        store.clockMillis = () -> START_MILLIS + nowMillis;
        store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "m:1", 1, false)));
    }

    private BrokerMembers startNode() {
        return new BrokerMembers(store, new BrokerNames("broker-a"), () -> nowMillis);
    }

    private MemberReport report(long repeats) {
        nowMillis += 3_000;
        long token = store.claims().get(0).token();
        Forecast forecast = new Forecast(
                Verdict.UNPROTECTED, kind, "Cause", "", "master", token, -1, repeats, repeats / 100, List.of());
        MemberReport report = new MemberReport(
                "m:1",
                session,
                ++sequence,
                false,
                mode,
                "1",
                "5",
                forecast,
                "",
                List.of(),
                List.of(),
                namesGroups ? Map.of("billing", repeats - 10, "audit", 10L) : Map.of(),
                Map.of("broker-a", false, "broker-b", knowsRetirement),
                namesGroups ? new MemberReport.Running(10, 0) : null,
                List.of());
        assertThat(node.report("", report)).isTrue();
        return report;
    }

    @Test
    void anObserverWouldBeProtectedOnceItsReportsHaveSettledAndUnlessItHasAnotherRisk() {
        report(25);
        assertThat(node.checks().get(0).wouldBeProtected()).isFalse();

        LongStream.range(0, 5).forEach(i -> report(25));
        assertThat(node.checks().get(0).wouldBeProtected()).isTrue();
        assertThat(node.checks().get(0).verdict().verdict()).isEqualTo(Verdict.UNPROTECTED);

        kind = "unreachable";
        report(25);
        assertThat(node.checks().get(0).wouldBeProtected()).isFalse();
    }

    @Test
    void theStakeIsTheMeanAndPeakOfAtMostAWeek() {
        LongStream.of(25, 340, 835).forEach(this::report);

        assertThat(node.checks().get(0).stake())
                .isEqualTo(new Stake(
                        6_000,
                        400,
                        835,
                        4,
                        8,
                        List.of(new Stake.Group("billing", 390, 825), new Stake.Group("audit", 10, 10))));
        assertThat(node.checks().get(0).withoutGroups().stake()).isEqualTo(new Stake(6_000, 400, 835, 4, 8, List.of()));

        nowMillis += Duration.ofDays(7).toMillis();
        report(25);
        assertThat(node.checks().get(0).stake())
                .extracting("periodMillis", "peakWithout")
                .containsExactly(0L, 25L);
    }

    @Test
    void aGroupsMeanLeavesOutTheReportsOfAJarThatNamesNoGroups() {
        namesGroups = false;
        report(100);
        namesGroups = true;
        report(100);

        assertThat(node.checks().get(0).stake())
                .extracting("groups")
                .isEqualTo(List.of(new Stake.Group("billing", 90, 90), new Stake.Group("audit", 10, 10)));
    }

    @Test
    void theStakeLeavesOutAMemberThatCatchesUpAfterItsRestart() {
        report(100);
        session++;
        report(4_000);
        nowMillis += 65_000;
        report(200);

        assertThat(node.checks().get(0).stake())
                .extracting("meanWithout", "peakWithout")
                .containsExactly(150L, 200L);
    }

    /** The guide restarts the slave with the jar, and then the master. */
    @Test
    void theStakeLeavesOutTheFirstStartOfAMasterWithThePlugin() {
        reportAsSlave("", "s:4001");
        for (int i = 0; i < 10; i++) {
            nowMillis += 3_000;
            reportAsSlave("", "s:4001");
        }
        slaveRepeats = 4_365;
        for (int i = 0; i < 20; i++) {
            report(4_365);
            reportAsSlave("", "s:4002");
        }
        LongStream.range(0, 3).forEach(i -> report(210));

        assertThat(node.checks().get(0).stake()).extracting("peakWithout").isEqualTo(210L);
    }

    /** Under a controller, that master returns as the slave. */
    @Test
    void theStakeLeavesOutTheFirstStartOfASlaveWithThePlugin() {
        LongStream.range(0, 10).forEach(i -> report(210));
        slaveRepeats = 4_365;
        reportAsSlave("", "s:4001");

        assertThat(node.checks().get(0).stake()).extracting("peakWithout").isEqualTo(210L);
    }

    @Test
    void theStakeLeavesOutASlaveWhoseMasterDoesNotReport() {
        report(100);
        reportAsSlave("", "s:4001");
        nowMillis += 10_000;
        reportAsSlave("", "s:4001");

        assertThat(node.checks().get(0).stake()).extracting("meanWithout").isEqualTo(50L);
    }

    @Test
    void aBrokerWithoutThePluginIsNotCoveredAndIsAnAlarmOnlyAfterThePilot() {
        LongStream.range(0, 6).forEach(i -> report(25));
        assertThat(node.verdicts())
                .extracting("broker", "kind")
                .containsExactly(tuple("broker-a", "observing"), tuple("broker-b", "not-covered"));
        assertThat(node.verdicts().get(1).observing()).isTrue();

        mode = "full";
        report(25);
        assertThat(node.verdicts().get(1).observing()).isFalse();

        nowMillis += 120_000;
        assertThat(node.verdicts()).hasSize(1);
    }

    @Test
    void aRetiredBrokerStaysOutAfterARestartOfTheNode() {
        report(25);
        node.retire("broker-b");

        assertThat(node.newlyRetired(report(25))).containsExactly("broker-b");
        assertThat(node.verdicts()).hasSize(1);

        knowsRetirement = true;
        node = startNode();
        assertThat(node.newlyRetired(report(25))).isEmpty();
        assertThat(node.verdicts()).hasSize(1);
    }

    @Test
    void anOperatorsMoveIsNoPeakAndAPeakHasItsTime() {
        report(325);
        store.operatedMillis = store.nowMillis();
        report(4_290);
        nowMillis += 60_000;
        report(25);
        assertThat(node.checks().get(0).stake())
                .extracting("meanWithout", "peakWithout")
                .containsExactly(175L, 325L);
        assertThat(node.facts().get(0).peakMillis()).isEqualTo(START_MILLIS + 3_000);
        assertThat(node.facts().get(0).running()).isEqualTo(new Repeats(10, 10, START_MILLIS + 3_000, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{\"version\":1,\"brokers\":{\"\":{\"days\":[{}]}}}"})
    void theFiguresSurviveARestartAndReplaceACorruptFile(String corrupt, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("gain.json"), corrupt);
        GainFile file = new GainFile(directory, node);
        report(300);
        file.save();

        node = startNode();
        new GainFile(directory, node).save();
        report(100);
        assertThat(node.checks().get(0).stake())
                .extracting("periodMillis", "meanWithout", "peakWithout")
                .containsExactly(3_000L, 200L, 300L);
    }

    @Test
    void aSlaveAwaitsItsMasterOnlyUntilThatHasRestarted() {
        assertThat(kindAfterSlavesReport("")).isEqualTo("no-claim");
        assertThat(kindAfterSlavesReport("s:4001")).isEqualTo(BrokerCheck.AWAITING_MASTER);
        assertThat(kindAfterSlavesReport("")).isEqualTo("no-claim");
        assertThat(kindAfterSlavesReport("s:4002")).isEqualTo("no-claim");

        session++;
        assertThat(kindAfterSlavesReport("s:4003")).isEqualTo(BrokerCheck.AWAITING_MASTER);
        mode = "full";
        assertThat(kindAfterSlavesReport("s:4003")).isEqualTo(BrokerCheck.AWAITING_MASTER);
        mode = "forced-observe";
        assertThat(kindAfterSlavesReport("s:4003")).isEqualTo("no-claim");
    }

    @Test
    void aBrokerThatHasJustBackedOutCanBeRetired() {
        assertThat(kindAfterSlavesReport("")).isEqualTo("no-claim");
        LongStream.range(0, 3).forEach(i -> report(25));
        nowMillis += 2_000;

        node.retire("broker-b");

        assertThat(node.verdicts()).extracting("broker").containsExactly("broker-a");
    }

    private String kindAfterSlavesReport(String link) {
        reportAsSlave("broker-b", link);
        return node.verdicts().get(1).kind();
    }

    private void reportAsSlave(String broker, String link) {
        Forecast forecast =
                new Forecast(Verdict.UNPROTECTED, kind, "Cause", "", "slave", 0, -1, slaveRepeats, 0, List.of());
        assertThat(node.report(
                        broker,
                        new MemberReport(
                                "s:1",
                                session,
                                ++sequence,
                                false,
                                mode,
                                "1",
                                "5",
                                forecast,
                                link,
                                List.of(),
                                List.of(),
                                Map.of(),
                                Map.of(),
                                null,
                                List.of())))
                .isTrue();
    }
}
