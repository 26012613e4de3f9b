package io.tidemark.broker.replica;

import io.tidemark.broker.wire.UncoveredKind;
import java.util.Collections;
import java.util.List;

/** Finds the exceptions to a replica's forecast. Called only by the thread tidemark-member. */
public interface UncoveredFinder {
    /** Observes the consumers. Called about twice a second. */
    default void sample(long nowMillis) {}

    /**
     * Returns what the replica has now.
     *
     * @param servesConsumers false for a slave, which receives its master's heartbeats but no commits
     */
    List<UncoveredKind> uncovered(boolean servesConsumers);

    /** Returns RocketMQ's settings that decide whether a failure loses messages, each as name=value. */
    default List<String> settings() {
        return Collections.emptyList();
    }
}
