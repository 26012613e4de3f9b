package io.tidemark.advice;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of one broker.
 *
 * @param claim null if it has none
 * @param running the repeats if consumers keep running; null unless a plug-in has reported them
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
    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerFacts withoutGroups() {
        return new BrokerFacts(check.withoutGroups(), claim, running, peakMillis, reports, voters);
    }

    /** Returns a setting's value in the last report of the master that holds the claim. */
    Optional<String> setting(String name) {
        return reports.stream()
                .filter(report -> claim != null && report.address().equals(claim.owner()))
                .flatMap(report -> report.settings().stream())
                .filter(setting -> setting.startsWith(name + "="))
                .map(setting -> setting.substring(name.length() + 1))
                .findFirst();
    }
}
