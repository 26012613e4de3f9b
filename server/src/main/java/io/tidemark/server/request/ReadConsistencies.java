package io.tidemark.server.request;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.raft.ReadConsistency;

/** Maps the protocol's read consistency to the store's. */
public final class ReadConsistencies {

    private ReadConsistencies() {}

    public static ReadConsistency of(Consistency consistency) {
        return switch (consistency) {
            case LINEARIZABLE -> ReadConsistency.LINEARIZABLE;
            case STALE -> ReadConsistency.STALE;
        };
    }
}
