package io.tidemark.broker.sync.port;

/** How much the plug-in may interfere with its broker. */
public enum Mode {
    /** Publishes the broker's offsets, and changes nothing that a client could notice. */
    OBSERVE,
    /** Also loads offsets and follows resets. Without Tidemark, the broker uses its own offsets. */
    FULL,
    /** As {@link #FULL}, but the broker serves no offsets before it has loaded them. */
    STRICT
}
