package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.text.Words;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One broker of a {@link SiteReport}.
 *
 * @param caveat the words that follow the state, such as "with 2 things to fix"; or ""
 * @param sentences what a ready state means for consumers; empty for any other
 * @param periodMillis the time that the repeats cover
 * @param running the repeats if consumers keep running; null if unknown
 * @param restarted the repeats if all consumers restart; null if unknown
 */
public record BrokerSummary(
        String broker,
        BrokerState state,
        String caveat,
        List<String> sentences,
        long periodMillis,
        @Nullable Repeats running,
        @Nullable Repeats restarted,
        List<Replica> members) {
    private static final Set<String> MASTER_ROLES = Set.of("master", "acting-master");

    /**
     * A master or slave.
     *
     * @param role in words, such as "former master (vanished)"
     * @param behindMillis -1 if unknown
     */
    public record Replica(
            String address,
            String role,
            BrokerState state,
            String mode,
            String pluginVersion,
            String rocketMqVersion,
            long behindMillis) {}

    static BrokerSummary of(BrokerFacts facts, int fixes) {
        BrokerVerdict verdict = facts.check().verdict();
        BrokerState state = BrokerState.of(facts.check());
        Stake stake = verdict.kind().equals(BrokerCheck.AWAITING_MASTER)
                ? null
                : facts.check().stake();
        Repeats restarted = stake == null
                ? null
                : new Repeats(
                        stake.meanWithout(),
                        stake.peakWithout(),
                        facts.peakMillis(),
                        stake.meanWith(),
                        stake.peakWith());
        List<String> sentences = !state.isReady()
                ? List.of()
                : List.of(
                        state == BrokerState.PROTECTED
                                ? verdict.cause()
                                : "Consumers are served as without Tidemark. The broker is not protected yet, but would be with tidemarkMode=full on each replica.");
        return new BrokerSummary(
                verdict.broker(),
                state,
                fixes == 0 || !state.isReady() ? "" : "with " + Words.count(fixes, "thing") + " to fix",
                sentences,
                stake == null ? 0 : stake.periodMillis(),
                facts.running(),
                restarted,
                verdict.members().stream()
                        .map(member -> member(member, verdict))
                        .toList());
    }

    /** After a failover, the previous master's last report still names it as the master. */
    private static Replica member(BrokerVerdict.Member member, BrokerVerdict broker) {
        boolean hasMaster = broker.members().stream()
                .anyMatch(each ->
                        MASTER_ROLES.contains(each.role()) && each.state().equals("reporting"));
        String role = member.state().equals("reporting")
                ? member.role()
                : (hasMaster && MASTER_ROLES.contains(member.role()) ? "former master" : member.role()) + " ("
                        + member.state() + ")";
        return new Replica(
                member.address(),
                role,
                BrokerState.of(member),
                member.mode(),
                member.pluginVersion(),
                member.rocketMqVersion(),
                member.behindMillis());
    }
}
