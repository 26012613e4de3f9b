package io.tidemark.raft.timer;

import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Supplies JRaft's election timer and step-down timer. Both {@link PatientTimer tolerate local pauses}, and the
 * election timer fires {@value #CHECKS_PER_TIMEOUT} times as often as JRaft's.
 *
 * <p>A heartbeat does not reset JRaft's election timer. The timer fires once per timeout plus jitter, and checks how
 * long the leader has been silent. If that is slightly less than the timeout, another full period passes. With a 300 ms
 * timeout and 100 ms of jitter, detecting a dead leader takes 300 to 700 ms. Checking more often reduces this to 300 to
 * 433 ms. Each period keeps its share of the jitter, so two followers do not stay in step.
 *
 * <p>JRaft loads this factory as a service, and picks the one with the highest priority.
 */
@SPI(priority = 1)
public final class LivenessTimers extends DefaultRaftTimerFactory {

    static final int CHECKS_PER_TIMEOUT = 3;

    @Override
    public Timer getElectionTimer(boolean shared, String name) {
        return new FrequentTimer(new PatientTimer(super.getElectionTimer(shared, name), System::nanoTime));
    }

    @Override
    public Timer getStepDownTimer(boolean shared, String name) {
        return new PatientTimer(super.getStepDownTimer(shared, name), System::nanoTime);
    }

    /** A timer that divides every delay by {@code CHECKS_PER_TIMEOUT}. */
    record FrequentTimer(Timer timer) implements Timer {

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            return timer.newTimeout(task, unit.toMicros(delay) / CHECKS_PER_TIMEOUT, TimeUnit.MICROSECONDS);
        }

        @Override
        public Set<Timeout> stop() {
            return timer.stop();
        }
    }
}
