package io.tidemark.advice;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * One thing to fix on a broker: the cause of its state, a notice, or an exception to its verdict.
 *
 * @param kind a short, stable name
 */
public record Fix(String broker, Urgency urgency, String kind, String problem, String remedy) {
    static final String NO_SPARE = "no-spare";

    /** As in the alert TidemarkBrokerNotice. */
    private static final long NOTICE_URGENT_MILLIS = 3_600_000;

    private static final long NOTICE_SHOWN_MILLIS = 24 * 3_600_000;

    /** The notices of faults that a ready broker no longer has, and that leave nothing to repair. */
    private static final Set<String> HEALING_NOTICES = Set.of("stalled-slave", "no-role");

    /** Worst first. */
    public enum Urgency {
        FAILURE,
        WARNING,
        /** No cause for an alarm. */
        ADVICE
    }

    static List<Fix> of(BrokerFacts facts) {
        BrokerVerdict verdict = facts.check().verdict();
        String broker = verdict.broker();
        BrokerState state = BrokerState.of(facts.check());
        List<Fix> fixes = new ArrayList<>();
        Urgency urgency = state == BrokerState.UNPROTECTED && !verdict.observing()
                ? Urgency.FAILURE
                : state == BrokerState.NOT_COVERED && verdict.observing() ? Urgency.ADVICE : Urgency.WARNING;
        if (!state.isReady()) {
            fixes.add(new Fix(broker, urgency, verdict.kind(), verdict.cause(), verdict.remedy()));
        }
        // The broker's verdict repeats that of the first member with the same kind.
        List<BrokerVerdict.Member> others = new ArrayList<>(verdict.members());
        verdict.members().stream()
                .filter(member ->
                        member.verdict() == verdict.verdict() && member.kind().equals(verdict.kind()))
                .findFirst()
                .ifPresent(others::remove);
        others.stream()
                .filter(member -> !BrokerState.of(member).isReady()
                        && !verdict.kind().equals(BrokerCheck.AWAITING_MASTER)
                        && !member.cause().isEmpty())
                .forEach(member -> fixes.add(new Fix(broker, urgency, member.kind(), member.cause(), member.remedy())));

        BrokerListBody.Broker claim = facts.claim();
        if (!verdict.skippedGroups().isEmpty() || (claim != null && claim.skipped() > 0)) {
            fixes.add(new Fix(
                    broker,
                    Urgency.WARNING,
                    "not-storable",
                    "Tidemark cannot store or protect some offsets"
                            + (verdict.skippedGroups().isEmpty()
                                    ? "."
                                    : " of " + Words.some(verdict.skippedGroups()) + "."),
                    "Correct what the broker's broker.log gives as the reason."));
        }
        if (claim != null
                && claim.notice() != null
                && claim.noticeAgeMillis() != null
                && claim.noticeAgeMillis() <= NOTICE_SHOWN_MILLIS
                && !(state.isReady() && HEALING_NOTICES.contains(String.valueOf(claim.noticeKind())))) {
            fixes.add(ofNotice(broker, String.valueOf(claim.noticeKind()), claim.notice(), claim.noticeAgeMillis()));
        }
        facts.check().uncovered().stream()
                .sorted(Comparator.comparing(each -> !each.concernsSettings()))
                .forEach(
                        each -> fixes.add(new Fix(broker, Urgency.ADVICE, each.kind(), describe(each), each.remedy())));
        if (state == BrokerState.PROTECTED && (facts.voters() == 1 || facts.voters() == 2)) {
            fixes.add(new Fix(
                    broker,
                    Urgency.ADVICE,
                    NO_SPARE,
                    "Tidemark itself has no spare: with " + Words.count(facts.voters(), "node")
                            + ", the failure of one ends the protection.",
                    "Grow Tidemark to three nodes."));
        }
        return fixes;
    }

    private static Fix ofNotice(String broker, String kind, String text, long ageMillis) {
        List<String> parts = BrokerNote.causeAndRemedy(text);
        return new Fix(
                broker,
                ageMillis < NOTICE_URGENT_MILLIS ? Urgency.WARNING : Urgency.ADVICE,
                kind,
                Words.duration(ageMillis) + " ago (" + kind + "): " + Words.sentence(parts.get(0)),
                Words.sentence(parts.get(1)));
    }

    /** Returns an exception's description with its groups, or else its members. */
    public static String describe(Uncovered uncovered) {
        if (uncovered.groupCount() == 0) {
            return uncovered.description()
                    + (uncovered.members().isEmpty() ? "" : " On " + String.join(", ", uncovered.members()) + ".");
        }
        return uncovered.description() + " " + Words.count(uncovered.groupCount(), "group")
                + (uncovered.groups().isEmpty() ? "" : ": " + Words.some(uncovered.groups(), uncovered.groupCount()))
                + ".";
    }
}
