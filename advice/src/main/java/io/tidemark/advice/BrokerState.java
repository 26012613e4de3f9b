package io.tidemark.advice;

import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;

/** The one state that a broker or a member has in every view, worst first. */
public enum BrokerState {
    /**
     * In a failover or restart, consumers could repeat or skip messages as without Tidemark. For example, a slave is disconnected from
     * its master, or would use its own older offsets instead of Tidemark's.
     *
     * <p>Fix the cause, which is one of the "causes of a verdict".
     */
    UNPROTECTED,
    /**
     * Tidemark cannot tell whether the broker is protected, usually because a replica is down, is starting or cannot reach Tidemark.
     *
     * <p>If the state lasts longer than a replica takes to restart, treat the broker as {@code UNPROTECTED}, and fix the cause. See
     * "Causes of a verdict".
     */
    UNKNOWN,
    /**
     * The broker is not protected, because none of its replicas reports to Tidemark.
     *
     * <p>Install or check the plug-in. See "A replica does not report".
     */
    NOT_COVERED,
    /**
     * The broker only reports to Tidemark, so consumers could repeat or skip messages as without it. A replica's
     * {@code tidemarkMode=observe} is the only reason why the broker is not protected.
     *
     * <p>If you are only trying Tidemark out, do nothing. For protection, set {@code tidemarkMode=full} on each replica, and restart the
     * replicas.
     */
    OBSERVING,
    /**
     * In a failover, consumers would keep their progress, whichever slave became master. If the broker has never had a slave, consumers
     * would keep their progress when the master restarts.
     *
     * <p>Read the broker's exceptions, if it has any.
     */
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
