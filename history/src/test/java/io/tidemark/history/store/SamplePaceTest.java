package io.tidemark.history.store;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SamplePaceTest {

    private long nanos;
    private boolean urgent;
    private final SamplePace pace = new SamplePace(() -> urgent, () -> nanos, pause -> nanos += pause);

    @Test
    void worksAQuarterOfTheTime() {
        assertThat(millisFor(9)).isEqualTo(9);
        assertThat(millisFor(991)).isEqualTo(4_000 - 9);
    }

    @Test
    void doesNotPauseWhileAReadWaits() {
        urgent = true;

        assertThat(millisFor(1_000)).isEqualTo(1_000);
    }

    @Test
    void stopsPausingAfterTwentySeconds() {
        assertThat(millisFor(30_000)).isEqualTo(45_000);
    }

    private long millisFor(int workMillis) {
        long start = nanos;
        for (int i = 0; i < workMillis; i++) {
            nanos += MILLISECONDS.toNanos(1);
            pace.run();
        }
        return (nanos - start) / MILLISECONDS.toNanos(1);
    }
}
