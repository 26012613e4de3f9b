package io.tidemark.raft.timer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PatientTimerTest {

    private long nowMillis;
    private int runs;
    private final Deque<TimerTask> waiting = new ArrayDeque<>();

    /** Whose tasks fire when the test says so. */
    private final Timer byHand = new Timer() {
        @Override
        public @Nullable Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            assertThat(unit.toMillis(delay)).isEqualTo(100);
            waiting.add(task);
            return null;
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    };

    private final Timer timer = new PatientTimer(byHand, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis));

    private Timeout start() {
        return timer.newTimeout(timeout -> runs++, 100, TimeUnit.MILLISECONDS);
    }

    private void fireAfter(long millis) throws Exception {
        nowMillis += millis;
        waiting.remove().run(null);
    }

    @Test
    void punctualTaskRuns() throws Exception {
        Timeout timeout = start();
        fireAfter(150);

        assertThat(runs).isEqualTo(1);
        assertThat(timeout.isExpired()).isTrue();
        assertThat(timeout.cancel()).as("cancelled after it ran").isFalse();
    }

    @Test
    void lateTaskIsPostponedOnlyOnce() throws Exception {
        Timeout timeout = start();
        fireAfter(151);
        assertThat(runs).isZero();
        assertThat(timeout.isExpired()).isFalse();

        fireAfter(1_000);
        assertThat(runs).isEqualTo(1);
        assertThat(waiting).isEmpty();
    }

    @Test
    void taskCancelledWhilePostponedNeverRuns() throws Exception {
        Timeout timeout = start();
        fireAfter(500);

        assertThat(timeout.cancel()).isTrue();
        fireAfter(100);
        assertThat(runs).isZero();
        assertThat(timeout.isCancelled()).isTrue();
        assertThat(timeout.cancel()).as("cancelled twice").isFalse();
    }
}
