package io.tidemark.core.report;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of one broker.
 *
 * @param claim null if it has none
 * @param running the repeats if consumers keep running; null unless a plug-in of 0.6.0 or later has reported them
 * @param peakMillis the time of the peak in the check's stake, or 0
 * @param reports the last report of each member, even of one that is down
 * @param voters the number of Tidemark's voting nodes; 0 if unknown
 */
public record BrokerFacts(
        BrokerCheck check,
        BrokerListBody.@Nullable Broker claim,
        @Nullable Repeats running,
        long peakMillis,
        List<MemberReport> reports,
        int voters) {
    /** Creates the facts that a node before 0.6.0 gives. */
    public BrokerFacts(BrokerCheck check) {
        this(check, null, null, 0, List.of(), 0);
    }

    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerFacts withoutGroups() {
        return new BrokerFacts(check.withoutGroups(), claim, running, peakMillis, reports, voters);
    }
}
