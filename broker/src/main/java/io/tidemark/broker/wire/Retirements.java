package io.tidemark.broker.wire;

import java.util.List;

/** A node's response to a member's report. Immutable. */
public final class Retirements {
    /** The time since an operator retired the broker's lost members, or -1. */
    public final long membersMillis;

    /** Those of the report's other brokers that an operator has retired. */
    public final List<String> brokers;

    public Retirements(long membersMillis, List<String> brokers) {
        this.membersMillis = membersMillis;
        this.brokers = brokers;
    }
}
