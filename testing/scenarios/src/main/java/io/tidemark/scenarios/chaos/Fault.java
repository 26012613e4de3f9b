package io.tidemark.scenarios.chaos;

import java.time.Duration;
import java.util.List;

/**
 * One step of a plan.
 *
 * @param lead the time before the fault, which varies its phase in RocketMQ's cycles
 * @param length how long a pause, partition or idle period lasts, unless an election ends it
 * @param target selects the slave or node; not negative
 * @param quiet whether the producer stops for the fault, as at night
 */
record Fault(FaultKind kind, Duration lead, Duration length, int target, boolean quiet) {

    <T> T targetAmong(List<T> candidates) {
        return candidates.get(target % candidates.size());
    }

    /** Whether an operator creates a topic on the master just before this fault. */
    boolean followsNewTopic() {
        return kind.hitsMaster() && kind != FaultKind.FULL_DISK && target % 5 < 2;
    }

    /** Whether an operator resets a running group shortly before this fault. */
    boolean followsReset() {
        return kind != FaultKind.FULL_DISK
                && kind != FaultKind.RESET_PAIR
                && kind != FaultKind.IDLE
                && target / 30 % 3 < 2;
    }

    /** Returns the time between that reset and the last preparations for the fault. */
    Duration resetLead() {
        return Duration.ofMillis(target / 90 % 3_000);
    }

    void awaitEnd() throws InterruptedException {
        Thread.sleep(length.toMillis());
    }

    @Override
    public String toString() {
        return kind + (quiet && kind != FaultKind.IDLE ? " without messages" : "");
    }
}
