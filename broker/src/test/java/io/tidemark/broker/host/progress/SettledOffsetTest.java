package io.tidemark.broker.host.progress;

import static io.tidemark.broker.host.progress.SettledOffset.PASS_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SettledOffsetTest {
    private long written;
    private long inLog;
    private final SettledOffset offset = new SettledOffset(() -> {
        long barrier = written;
        return () -> inLog >= barrier;
    });

    @Test
    void anOffsetSettlesAPassLate() {
        assertThat(offset.update(10, true, 0)).isEqualTo(-1);
        assertThat(offset.update(20, true, PASS_NANOS - 1)).isEqualTo(-1);
        assertThat(offset.update(30, true, PASS_NANOS)).isEqualTo(10);
        assertThat(offset.update(30, true, 2 * PASS_NANOS)).isEqualTo(30);
    }

    @Test
    void noOffsetSettlesWhileARetryIsInFlight() {
        offset.update(10, false, 0);

        assertThat(offset.update(10, false, 60 * PASS_NANOS)).isEqualTo(-1);
        assertThat(offset.update(10, true, 61 * PASS_NANOS)).isEqualTo(10);
    }

    @Test
    void anOffsetWaitsUntilItsRetriesAreInTheLogButNotForLaterWrites() {
        written = 5;
        offset.update(10, true, 0);
        assertThat(offset.update(10, true, 60 * PASS_NANOS)).isEqualTo(-1);

        inLog = 5;
        written = 9;
        assertThat(offset.update(20, true, 61 * PASS_NANOS)).isEqualTo(10);
        assertThat(offset.update(20, true, 62 * PASS_NANOS)).isEqualTo(10);
    }

    @Test
    void anOffsetThatMovesBackDoesSoAtOnce() {
        offset.set(10);

        assertThat(offset.update(4, true, 0)).isEqualTo(4);
    }
}
