package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.GroupOffsetsBody;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OffsetRatesTest {

    private static final HttpRequest PAGE = new HttpRequest("/api/v1/groups/billing", "billing", Map.of());

    private long nanos;
    private final OffsetRates rates = new OffsetRates(() -> nanos);

    /** Samples positions with queue ids from 0, the given seconds after the previous sample. */
    private Double[] look(long seconds, long revision, long... offsets) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        return rates.look(PAGE, revision, page(offsets));
    }

    private static GroupOffsetsBody page(long... offsets) {
        GroupOffsetsBody.Builder page = GroupOffsetsBody.builder();
        for (int queueId = 0; queueId < offsets.length; queueId++) {
            page.add("", "orders", "billing", queueId, offsets[queueId], false);
        }
        return page.build();
    }

    @Test
    void ratePerSecondIsReportedAfterTenSeconds() {
        assertThat(look(0, 1, 100, 100)).containsExactly(null, null);
        assertThat(look(9, 2, 200, 90)).containsExactly(null, null);
        assertThat(look(1, 3, 225, 80, 7)).containsExactly(12.5, -2.0, null);
    }

    @Test
    void windowIsTenToTwentySeconds() {
        look(0, 1, 0);
        look(10, 2, 1_000);
        assertThat(look(9, 3, 1_000)).containsExactly(52.6);
        assertThat(look(1, 4, 1_000)).containsExactly(0.0);
        assertThat(look(9, 5, 1_019)).containsExactly(1.0);
    }

    @Test
    void windowRestartsAfterAMinuteWithoutRequests() {
        look(0, 1, 0);
        look(10, 2, 10);
        assertThat(look(60, 3, 1_000)).containsExactly((Double) null);
        assertThat(look(10, 4, 1_000)).containsExactly(0.0);
    }

    @Test
    void olderTableIsNotComparedWithANewerOne() {
        look(0, 7, 100);
        assertThat(look(10, 6, 90)).containsExactly((Double) null);
    }

    @Test
    void groupsNoLongerViewedAreEvicted() {
        long[] many = new long[60_000];
        rates.look(PAGE, 1, page(1));
        for (int i = 0; i < 5; i++) {
            rates.look(new HttpRequest("/api/v1/groups/" + i, "" + i, Map.of()), 1, page(many));
        }
        assertThat(look(10, 2, 11)).containsExactly((Double) null);
        assertThat(look(10, 3, 21)).containsExactly(1.0);
    }
}
