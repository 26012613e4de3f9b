package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.server.remoting.CapturedLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlowCommitLogTest {

    private static final long MILLI = 1_000_000;

    @Test
    void logsSlowCommitCountAndStageTimesOfTheSlowest() {
        try (CapturedLog captured = new CapturedLog(SlowCommitLog.class)) {
            SlowCommitLog log = new SlowCommitLog(Duration.ofMillis(100));
            log.committed(9, 49 * MILLI, 50 * MILLI);
            log.committed(12, 40 * MILLI, 60 * MILLI);
            log.committed(13, 10 * MILLI, 110 * MILLI);
            log.committed(14, 0, 100 * MILLI);
            log.completed(99 * MILLI);
            log.completed(101 * MILLI);
            assertThat(captured.lines()).as("on the threads that carry commits").isEmpty();

            log.write();
            log.write();

            assertThat(captured.lines())
                    .containsExactly(
                            "slow commits=39: the slowest took 120 ms, queue=10 ms log=110 ms",
                            "slow responses: the longest wait to be written was answer=101 ms");
        }
    }

    @Test
    void zeroThresholdDisablesTheLog() {
        try (CapturedLog captured = new CapturedLog(SlowCommitLog.class)) {
            SlowCommitLog log = new SlowCommitLog(Duration.ZERO);
            log.committed(1, 0, Long.MAX_VALUE / 2);
            log.write();

            assertThat(captured.lines()).isEmpty();
        }
    }
}
