package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;

/** The one state that a broker or a member has in every view, worst first. */
public enum BrokerState {
    UNPROTECTED,
    UNKNOWN,
    /** It has no plug-in. */
    NOT_COVERED,
    /** It would be protected in full mode. */
    OBSERVING,
    PROTECTED;

    public static BrokerState of(BrokerCheck check) {
        BrokerVerdict verdict = check.verdict();
        if (verdict.kind().equals(BrokerCheck.NOT_COVERED)) {
            return NOT_COVERED;
        }
        return check.wouldBeProtected() && verdict.verdict() != Verdict.PROTECTED
                ? OBSERVING
                : valueOf(verdict.verdict().name());
    }

    static BrokerState of(BrokerVerdict.Member member) {
        return member.kind().equals("observing")
                ? OBSERVING
                : valueOf(member.verdict().name());
    }

    public boolean isReady() {
        return this == OBSERVING || this == PROTECTED;
    }

    public String word() {
        return name().replace('_', ' ');
    }
}
