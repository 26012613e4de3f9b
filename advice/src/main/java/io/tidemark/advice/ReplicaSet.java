package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What {@link LossRules} need to know of a broker, whether its plug-ins have reported that or a scan has read it.
 *
 * @param exceptions the kinds of the exceptions to the broker's verdict
 */
public record ReplicaSet(
        String broker, boolean hasSlaves, List<Replica> replicas, Protection protection, Set<String> exceptions) {

    /**
     * A master or a slave.
     *
     * @param settings RocketMQ's settings, each as name=value; empty if they are unknown
     */
    public record Replica(String release, List<String> settings) {}

    /** How far the broker has got with the full mode. */
    public enum Protection {
        OFF,
        INTERRUPTED,
        ON
    }

    static ReplicaSet of(BrokerFacts facts) {
        boolean isProtected = BrokerState.of(facts.check()) == BrokerState.PROTECTED;
        return new ReplicaSet(
                facts.check().verdict().broker(),
                facts.check().verdict().members().size() > 1,
                facts.reports().stream()
                        .map(report -> new Replica(report.rocketMqVersion(), report.settings()))
                        .toList(),
                isProtected
                        ? Protection.ON
                        : facts.check().verdict().observing() ? Protection.OFF : Protection.INTERRUPTED,
                facts.check().uncovered().stream().map(Uncovered::kind).collect(Collectors.toSet()));
    }
}
