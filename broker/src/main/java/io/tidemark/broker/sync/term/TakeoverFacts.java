package io.tidemark.broker.sync.term;

import io.tidemark.broker.wire.MasterClaim;
import org.jspecify.annotations.Nullable;

/** The facts for a takeover's record that outlast a term, because a late copy or a new epoch can end one before its merge. */
public final class TakeoverFacts {
    /** Whether this process has attached as a master. */
    public volatile boolean hasAttached;

    /** The previous master's claim, until the takeover is recorded. */
    public volatile @Nullable MasterClaim previous;

    /** Whether this process has been a slave, or has learned from Tidemark that its store's last run was not the last master's. */
    public volatile boolean followsOtherMaster;

    /** Whether the term began with a table that RocketMQ had just copied from the previous master. */
    public volatile boolean beganWithCopy;
}
