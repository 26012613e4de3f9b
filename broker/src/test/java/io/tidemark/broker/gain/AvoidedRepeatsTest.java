package io.tidemark.broker.gain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AvoidedRepeatsTest {
    private long offset = 80;
    private final AvoidedRepeats avoided = new AvoidedRepeats((row, queueId) -> offset, false);

    private @Nullable String recorded() {
        return avoided.takeRecord(true, false, () -> "m:1", Long.MAX_VALUE);
    }

    @Test
    void aConsumerThatRestartsOnlyAfterItsCommitGainsNothing() {
        avoided.offer("t@g", 0, 80L, 60);
        avoided.offer("t@g", 1, 80L, 60);
        avoided.committed("t@g", 0);
        avoided.started("t@g", 0);
        offset = 81; // a pull has committed
        avoided.started("t@g", 1);
        assertThat(recorded()).isNull();
    }

    @Test
    void aPopCountsItsQueuesAndRetriesOnce() {
        List.of("t@g", "%RETRY%g_t@g", "other@g").forEach(row -> avoided.offer(row, 3, 80L, 10));
        avoided.popped("t", "g");
        avoided.popped("t", "g");
        assertThat(recorded()).endsWith("repeats=20)");
    }

    @Test
    void aSlaveCountsARepeatedQueryOnce() {
        for (int i = 0; i < 2; i++) {
            avoided.offerOnce("t@g", 0, 60);
            avoided.started("t@g", 0);
        }
        assertThat(recorded()).endsWith("repeats=60)");
    }
}
