package io.tidemark.scenarios.replicated;

/** The intervals of heartbeats, registrations and elections in a replica set. */
public enum Intervals {
    /** Shortened, so that elections take less time. The intervals that concern offsets keep their defaults. */
    SHORT,
    /** RocketMQ's defaults. */
    DEFAULT
}
