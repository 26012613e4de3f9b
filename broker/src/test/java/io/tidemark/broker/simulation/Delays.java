package io.tidemark.broker.simulation;

import org.jspecify.annotations.Nullable;

/**
 * How far a broker and its stock twin have delivered the messages of delay level 1, or have written their retries.
 *
 * @param putBack the id of the operator's act that put these offsets back, or 0
 * @param dependency the log's last message when the broker's own offset was written
 */
record Delays(long own, long twin, int putBack, @Nullable Message dependency) {
    static final Delays NONE = new Delays(0, 0, 0, null);

    /** Returns the offsets as RocketMQ corrects them when it starts to deliver. */
    Delays clampedTo(long end) {
        return new Delays(Math.min(own, end), Math.min(twin, end), putBack, dependency);
    }
}
