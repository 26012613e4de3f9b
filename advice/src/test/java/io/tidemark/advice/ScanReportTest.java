package io.tidemark.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.ScanReport.Messages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScanReportTest {

    private static final String SAFE = "brokerRole=SYNC_MASTER flushDiskType=SYNC_FLUSH";

    @Test
    void aGroupRepeatsWhatTheMasterHasBeyondItsWorstSlave() {
        ScannedBroker broker = broker("5.3.3", "brokerRole=ASYNC_MASTER flushDiskType=SYNC_FLUSH", true);
        broker.add(0, table(400, 0), List.of(table(400, 0), table(100, 0)));
        broker.add(2_000, table(500, 7), List.of(table(400, 9), table(400, 9)));

        ScanReport report = ScanReport.of(2_000, List.of(broker), List.of());

        assertThat(report.groups()).containsExactly(new ScanReport.Group("billing", "a", new Messages(100, 200, 300)));
        assertThat(report.gain()).isEqualTo("yes");
        assertThat(report.conclusion()).contains("about 200 messages twice, and up to 300");
        assertThat(report.losses()).extracting(Loss::remedy).containsOnly("Set brokerRole=SYNC_MASTER on the master.");
    }

    @Test
    void theBrokersOwnRowsAndPositionsThatTheSlaveLacksAreNoRepeats() {
        ScannedBroker broker = broker("5.3.3", SAFE, true);
        Map<String, Map<Integer, Long>> own =
                Map.of("half@CID_RMQ_SYS_TRANS", Map.of(0, 0L), "orders@caches@broadcast", Map.of(0, 0L));
        broker.add(
                0,
                Map.of(
                        "half@CID_RMQ_SYS_TRANS",
                        Map.of(0, 90L),
                        "orders@caches@broadcast",
                        Map.of(0, 90L),
                        "orders@new",
                        Map.of(0, 90L, 1, 0L)),
                List.of(own));

        ScanReport report = ScanReport.of(0, List.of(broker), List.of());

        assertThat(report.groups()).isEmpty();
        assertThat(report.unseen()).singleElement().asString().contains("no offset for 1 position,");
    }

    @Test
    void aQuietBrokerWithoutASlaveDoesNotNeedTidemark() {
        ScanReport report = ScanReport.of(60_000, List.of(lone(1_200)), List.of());

        assertThat(report.brokers().get(0).repeats()).isEqualTo(new Messages(50, 50, 100));
        assertThat(report.gain()).isEqualTo("no");
        assertThat(report.conclusion()).contains("does not need Tidemark", "Set flushDiskType=SYNC_FLUSH");
    }

    @Test
    void anIdleOrPartlyReadSiteOrAShortScanGetsNoAllClear() {
        assertThat(ScanReport.of(10_000, List.of(lone(1_200)), List.of()).gain())
                .isEqualTo("unknown");
        assertThat(ScanReport.of(60_000, List.of(lone(0)), List.of()).gain()).isEqualTo("unknown");
        assertThat(ScanReport.of(60_000, List.of(lone(1_200)), List.of("b was not read."))
                        .gain())
                .isEqualTo("unknown");
    }

    @Test
    void aLossThatNoSettingRemovesDecidesWithoutTraffic() {
        ScannedBroker broker = broker("5.3.3", "enableDLegerCommitLog=true", true);
        broker.add(0, table(0, 0), List.of(table(0, 0)));

        assertThat(ScanReport.of(0, List.of(broker), List.of()).conclusion())
                .contains("prevents 1 way to lose messages");
    }

    private static ScannedBroker lone(long consumed) {
        ScannedBroker broker = broker("4.9.7", "brokerRole=ASYNC_MASTER flushDiskType=ASYNC_FLUSH", false);
        broker.add(0, table(10, 0), List.of());
        broker.add(60_000, table(10 + consumed, 0), List.of());
        return broker;
    }

    private static ScannedBroker broker(String release, String settings, boolean hasSlaves) {
        var master = new ReplicaSet.Replica(release, List.of(settings.split(" ", -1)));
        return new ScannedBroker(
                new ReplicaSet(
                        "a",
                        hasSlaves,
                        Collections.nCopies(hasSlaves ? 2 : 1, master),
                        ReplicaSet.Protection.OFF,
                        Set.of()),
                5_000);
    }

    private static Map<String, Map<Integer, Long>> table(long first, long second) {
        return Map.of("orders@billing", Map.of(0, first, 1, second));
    }
}
