package io.tidemark.broker.sync.port;

import java.util.Map;

/**
 * The broker's delivery of messages with a delay level. Each level has a queue in {@link #TOPIC}, and the broker delivers a
 * message by storing a copy in its real topic. Only {@link #offsets} is thread-safe.
 */
public interface DelayLevels {
    /** The queue id of a level is one below the level. */
    String TOPIC = "SCHEDULE_TOPIC_XXXX";

    /** Returns, by level, the offset of the next message to deliver. Empty while the broker does not deliver. */
    Map<Integer, Long> offsets();

    /** Returns true once each time that the broker has loaded its offsets and scheduled the first deliveries. */
    boolean pollStart();

    /** Suspends the first deliveries until {@link #release}. Returns false, and does nothing, if they have begun. */
    boolean hold();

    /** Raises the levels to these offsets, and lets the deliveries begin. */
    void release(Map<Integer, Long> offsets);
}
