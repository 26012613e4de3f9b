package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.wire.ResetSign;
import org.jspecify.annotations.Nullable;

/** What an operator is told about the reset of one position. Immutable. */
public final class ResetStatus {
    public final ResetSign sign;
    public final @Nullable Client client;
    public final long target;

    /** The client's own offset, or the group's before a reset that was followed; -1 if it is unknown. */
    public final long offset;

    public ResetStatus(ResetSign sign, @Nullable Client client, long target, long offset) {
        this.sign = sign;
        this.client = client;
        this.target = target;
        this.offset = offset;
    }
}
