package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Client;
import org.jspecify.annotations.Nullable;

/** What an operator is told about the reset of one position. Immutable. */
public final class ResetStatus {
    /** How far the reset has got. */
    public enum Kind {
        WAITING,
        /** A consumer that had a backlog has taken the target, but has not moved on. Its listener may be blocked in an old message. */
        UNMOVED,
        FOLLOWED,
        LOST
    }

    public final Kind kind;

    /** The consumer that is awaited or has lost the reset, if one is known. */
    public final @Nullable Client client;

    public ResetStatus(Kind kind, @Nullable Client client) {
        this.kind = kind;
        this.client = client;
    }
}
