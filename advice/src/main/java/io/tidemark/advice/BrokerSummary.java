package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One broker of a {@link SiteReport}.
 *
 * @param caveat the words that follow the state, such as "with 2 things to fix"; or ""
 * @param sentences what a ready broker's state means, and what a failover would repeat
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

    /** The figures compare stored offsets, so they lack the commits that are still on their way. */
    private static final String LEFT_OUT =
            "Even with Tidemark, restarted consumers also repeat their last pull, and usually the messages of up to 0.3 s before that.";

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
        List<String> sentences = new ArrayList<>();
        if (state.isReady()) {
            sentences.add(
                    state == BrokerState.PROTECTED
                            ? verdict.cause()
                            : "Consumers are served as without Tidemark. The broker is not protected yet, but would be with tidemarkMode=full on each replica.");
        }
        if (stake != null && restarted != null) {
            sentences.add("In the last " + Words.duration(stake.periodMillis()) + ", a " + verdict.judgedBy()
                    + " would have repeated, on average:");
            if (facts.running() != null) {
                sentences.add("If consumers keep running: " + facts.running().inWords() + ".");
            }
            sentences.add("If all consumers restart: " + restarted.inWords() + besideFigure(facts.check()) + ".");
            sentences.add(LEFT_OUT);
        } else if (verdict.repeatsWithout() >= 0 && verdict.repeatsWith() >= 0) {
            sentences.add("If all consumers restart, a " + verdict.judgedBy() + " now would repeat about "
                    + Words.count(verdict.repeatsWithout(), "message") + " without Tidemark, and "
                    + Words.number(verdict.repeatsWith()) + " with it" + besideFigure(facts.check()) + ".");
            sentences.add(LEFT_OUT);
        }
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

    /** Returns the words that follow the repeats, so that they do not read as the whole. */
    private static String besideFigure(BrokerCheck check) {
        List<Uncovered> others = new ArrayList<>(check.uncovered());
        others.removeIf(Uncovered::concernsSettings);
        Optional<Uncovered> late = others.stream()
                .filter(each -> each.kind().equals(Uncovered.LATE_COMMITS))
                .findFirst();
        late.ifPresent(others::remove);
        return late.map(each -> ", plus "
                                + (each.repeats() > 0 ? "currently " + Words.number(each.repeats()) : "the messages")
                                + " that pull consumers have not committed")
                        .orElse("")
                + (others.isEmpty() ? "" : ", not counting the things to fix");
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
