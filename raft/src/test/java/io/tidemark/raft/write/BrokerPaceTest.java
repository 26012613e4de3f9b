package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerPaceTest {
    private static final long MILLIS = 1_000_000;

    private int brokers = 200;
    private long waitingMillis;
    private long roundNanos;
    private long now;
    private final BrokerPace pace =
            new BrokerPace(() -> brokers, () -> waitingMillis * MILLIS, nanos -> roundNanos = nanos, () -> now);

    @ParameterizedTest
    @CsvSource({"1, 0, 5", "50, 25, 5", "100, 50, 10", "200, 100, 20", "5000, 200, 20"})
    void pausesAndRoundsGrowWithTheSite(int count, long pauseMillis, long roundMillis) {
        brokers = count;

        assertThat(pauseAfter(1)).isEqualTo(pauseMillis);
        assertThat(roundNanos).isEqualTo(roundMillis * MILLIS);
    }

    @Test
    void brokersSlowDownWhileWritesWaitAndRecoverWithinSeconds() {
        pauseAfter(1);
        waitingMillis = 200;
        assertThat(List.of(pauseAfter(1), pauseAfter(60))).containsExactly(200L, 300L);
        waitingMillis = 600;
        assertThat(List.of(pauseAfter(1), pauseAfter(60))).containsExactly(600L, 3_000L);

        waitingMillis = 100;
        assertThat(List.of(pauseAfter(1), pauseAfter(4))).containsExactly(1_500L, 100L);
    }

    @Test
    void aSmallSiteWithASlowDiskStaysBelowThePluginsOwnPause() {
        brokers = 16;
        waitingMillis = 500;

        assertThat(pauseAfter(60)).isEqualTo(24);
    }

    @Test
    void brokersThatHaveStoppedWritingDoNotCount() {
        OffsetTable table = new OffsetTable();
        Claimant claimant = new Claimant(0, "host", 1, false);
        table.apply(1, 1, 1_000, editor -> editor.putClaim("gone", claimant, 1_000));
        table.apply(2, 1, 12_000, editor -> editor.putClaim("running", claimant, 12_000));

        assertThat(BrokerPace.activeBrokers(table)).isEqualTo(1);
    }

    private long pauseAfter(int seconds) {
        for (int step = 0; step < 10 * seconds; step++) {
            now += 100 * MILLIS;
            pace.pause();
        }
        return pace.pause().toMillis();
    }
}
