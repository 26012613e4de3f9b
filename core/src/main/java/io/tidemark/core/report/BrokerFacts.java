package io.tidemark.core.report;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of one broker.
 *
 * @param claim null if it has none
 * @param running the repeats if consumers keep running; null unless a plug-in of 0.6.0 or later has reported them
 * @param peakMillis the time of the peak in the check's stake, or 0
 */
public record BrokerFacts(
        BrokerCheck check,
        BrokerListBody.@Nullable Broker claim,
        @Nullable Repeats running,
        long peakMillis) {
    /** Creates the facts that a node before 0.6.0 gives. */
    public BrokerFacts(BrokerCheck check) {
        this(check, null, null, 0);
    }

    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerFacts withoutGroups() {
        return new BrokerFacts(check.withoutGroups(), claim, running, peakMillis);
    }
}
