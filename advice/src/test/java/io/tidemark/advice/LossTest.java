package io.tidemark.advice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossTest {

    private static final long PERIOD_MILLIS = 48 * 3_600_000L;

    private Verdict verdict = Verdict.UNPROTECTED;
    private String kind = "observing";
    private Stake stake = new Stake(PERIOD_MILLIS, 3, 5, 1, 2, List.of());
    private List<Uncovered> exceptions = List.of();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5.3.3 | 1 | brokerRole=ASYNC_MASTER flushDiskType=SYNC_FLUSH   | none
        5.5.0 | 1 | flushDiskType=ASYNC_FLUSH                          | skipping-consumers lost-tail
        4.9.7 | 2 | brokerRole=ASYNC_MASTER flushDiskType=SYNC_FLUSH   | skipping-consumers lost-tail
        4.9.7 | 2 | brokerRole=SYNC_MASTER inSyncReplicas=             | none
        5.3.3 | 2 | brokerRole=SYNC_MASTER inSyncReplicas=1            | skipping-consumers lost-tail
        5.5.0 | 2 | brokerRole=SYNC_MASTER inSyncReplicas=2            | uncopied-offsets
        5.3.3 | 2 | brokerRole=SLAVE flushDiskType=ASYNC_FLUSH         | unknown
        5.1.4 | 3 | enableDLegerCommitLog=true brokerRole=SLAVE        | none
        5.2.0 | 3 | enableDLegerCommitLog=true brokerRole=SLAVE        | dledger-recovery
        5.5.1 | 2 | enableControllerMode=true allAckInSyncStateSet=true flushDiskType=ASYNC_FLUSH inSyncReplicas=1 | none
        5.5.1 | 2 | enableControllerMode=true allAckInSyncStateSet=false timerWheelEnable=true inSyncReplicas=2    | skipping-consumers timer-fail-back
        5.5.1 | 2 | enableControllerMode=true allAckInSyncStateSet=false timerWheelEnable=true timerMessages=false | skipping-consumers
        5.5.1 | 2 | enableControllerMode=true allAckInSyncStateSet=false timerWheelEnable=true timerMessages=true  | skipping-consumers timer-fail-back
        """)
    void lossesFollowFromTheSettingsAndTheRelease(String release, int replicas, String settings, String kinds) {
        assertThat(report(release, replicas, settings).losses()).map(Loss::kind).containsExactly(kinds.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        enableControllerMode=true allAckInSyncStateSet=true | enableElectUncleanMaster
        brokerRole=SYNC_MASTER inSyncReplicas=2             | no slave has confirmed
        """)
    void safeSettingsAreNoAllClearWhileARiskRemains(String settings, String risk) {
        assertThat(report("5.5.1", 2, settings).losses())
                .singleElement()
                .satisfies(loss -> assertThat(loss.problem()).contains(risk));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5.3.3 | 1 | flushDiskType=ASYNC_FLUSH                                          | Set flushDiskType=SYNC_FLUSH on
        4.9.7 | 2 | brokerRole=ASYNC_MASTER inSyncReplicas=                            | Set brokerRole=SYNC_MASTER on
        5.3.3 | 2 | brokerRole=SYNC_MASTER inSyncReplicas=1 flushDiskType=SYNC_FLUSH   | Set inSyncReplicas=2 on
        5.3.3 | 2 | brokerRole=ASYNC_MASTER inSyncReplicas=1 flushDiskType=ASYNC_FLUSH | Set brokerRole=SYNC_MASTER, inSyncReplicas=2 and flushDiskType=SYNC_FLUSH on
        5.5.1 | 2 | enableControllerMode=true allAckInSyncStateSet=false inSyncReplicas=1 timerWheelEnable=true | Set allAckInSyncStateSet=true on
        5.5.0 | 2 | brokerRole=SYNC_MASTER inSyncReplicas=2                            | Upgrade to RocketMQ 5.5.1
        """)
    void aLossThatRocketMqCanRemoveHasItsRemedyAndIsNoReasonToSwitch(
            String release, int replicas, String settings, String remedy) {
        SiteReport report = report(release, replicas, settings);

        assertThat(report.conclusion()).startsWith("This site gains little").contains(remedy);
        assertThat(report.losses())
                .allSatisfy(loss -> assertThat(new String(JsonBody.encode(loss), UTF_8))
                        .contains("\"remedy\":\"" + remedy, "\"active\":true")
                        .containsPattern("\"cost\":\"[A-Z]"));
    }

    @Test
    void theFullModeDoesNotClaimToPreventALossThatRemains() {
        verdict = Verdict.PROTECTED;

        assertThat(report("5.3.3", 2, "brokerRole=ASYNC_MASTER").conclusion())
                .contains("can still be lost", "brokerRole=SYNC_MASTER")
                .doesNotContain("prevents losses");
    }

    @ParameterizedTest
    @CsvSource({"1, 400, 0, This site gains little", "1, 4000, 0, Switch", "2, 400, 0, Switch", "2, 400, 399, This site"
    })
    void repeatsAreAReasonToSwitchOnlyIfTheFullModeAvoidsMany(int replicas, long without, long with, String advice) {
        stake = new Stake(PERIOD_MILLIS, without, 2 * without, with, 2 * with, List.of());

        assertThat(report("5.3.3", replicas, "flushDiskType=SYNC_FLUSH").conclusion())
                .startsWith(advice);
    }

    @Test
    void aLossOutweighsFewRepeatsUnlessTheFullModeLeavesIt() {
        assertThat(dledger().conclusion())
                .startsWith("Switch to the full mode, with three Tidemark nodes: it prevents 1 way to lose");

        exceptions = List.of(new Uncovered("rocksdb-queues", "", "", List.of(), List.of(), 0, -1));
        assertThat(dledger().losses().get(0).text())
                .contains("(DLedger in RocketMQ 5.3.3). The full mode does not prevent");
        assertThat(dledger().conclusion()).startsWith("This site gains little");
    }

    @Test
    void aMinuteIsTooEarly() {
        stake = new Stake(55_000, 3, 5, 1, 2, List.of());
        assertThat(dledger().conclusion())
                .startsWith("It is too early")
                .contains("55s", "1 way")
                .doesNotContain("Switch");
    }

    @ParameterizedTest
    @CsvSource({"vanished, Switch", "no-master, Switch", "silent-slave, Do not switch yet"})
    void aDrillDoesNotChangeTheAdvice(String cause, String advice) {
        verdict = Verdict.UNKNOWN;
        kind = cause;
        assertThat(dledger().conclusion()).startsWith(advice).contains("the state of a is unknown");
    }

    @Test
    void onlyTheFullModeNeedsASpareNode() {
        assertThat(dledger().fixes()).isEmpty();

        verdict = Verdict.PROTECTED;
        assertThat(dledger().fixes()).map(Fix::kind).containsExactly("no-spare");
        assertThat(dledger().conclusion()).contains("Every broker is protected", "Tidemark itself has no spare");
    }

    private SiteReport dledger() {
        return report("5.3.3", 3, "enableDLegerCommitLog=true");
    }

    /** Returns the report of a single node on a broker that would repeat little. */
    private SiteReport report(String release, int replicas, String settings) {
        var forecast = new MemberReport.Forecast(verdict, kind, "", "", "master", 1, 0, 0, 0, List.of());
        byte[] sent = new MemberReport(
                        "m:1",
                        1,
                        1,
                        false,
                        "",
                        "",
                        release,
                        forecast,
                        "",
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        new MemberReport.Running(0, 0),
                        List.of(settings.split(" ", -1)))
                .encode();
        var member =
                new BrokerVerdict.Member("m:1", "master", "reporting", "", "", release, 0, 0, verdict, kind, "", "");
        BrokerCheck check = new BrokerCheck(
                new BrokerVerdict(
                        "a",
                        verdict,
                        kind,
                        "",
                        "",
                        "failover",
                        verdict != Verdict.PROTECTED,
                        0,
                        0,
                        List.of(),
                        Collections.nCopies(replicas, member)),
                exceptions,
                verdict != Verdict.UNKNOWN,
                stake);
        BrokerFacts facts =
                new BrokerFacts(check, null, new Repeats(0, 0, 0, 0, 0), 0, List.of(MemberReport.decode(sent)), 1);
        return SiteReport.of(0, List.of(facts), List.of(), SiteReport.Failovers.UNREAD);
    }
}
