package io.tidemark.broker.replica;

import io.tidemark.broker.wire.Uncovered;
import java.util.List;

/** Finds the exceptions to a replica's forecast. Called only by the thread tidemark-member. */
public interface Coverage {
    /** Observes the consumers. Called about twice a second. */
    void sample(long nowMillis);

    /**
     * Returns what the replica has now.
     *
     * @param servesConsumers false for a slave, which receives its master's heartbeats but no commits
     */
    List<Uncovered> uncovered(boolean servesConsumers);
}
