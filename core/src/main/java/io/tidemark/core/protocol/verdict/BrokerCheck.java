package io.tidemark.core.protocol.verdict;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broker's verdict with its exceptions and its figures over time. In JSON, these are further fields of the verdict.
 *
 * @param uncovered what the verdict and its repeats do not cover on this broker; empty if they cover everything
 * @param wouldBeProtected whether the broker is protected, or would be if its observing members ran in full mode
 * @param stake null if no member has reported a figure
 */
public record BrokerCheck(
        @JsonUnwrapped BrokerVerdict verdict,
        List<Uncovered> uncovered,
        boolean wouldBeProtected,
        @Nullable Stake stake) {

    /** The kind of verdict of a broker that a name server knows, and that has no plug-in. */
    public static final String NOT_COVERED = "not-covered";

    /** The kind of verdict of a broker whose rollout has reached slaves, but not yet the master. */
    public static final String AWAITING_MASTER = "awaiting-master";

    public BrokerCheck {
        uncovered = List.copyOf(uncovered);
    }

    /** Creates a check without figures, for members that do not observe. */
    public BrokerCheck(BrokerVerdict verdict, List<Uncovered> uncovered) {
        this(verdict, uncovered, verdict.verdict() == Verdict.PROTECTED, null);
    }

    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerCheck withoutGroups() {
        return new BrokerCheck(
                verdict.withoutGroups(),
                uncovered.stream().map(Uncovered::withoutGroups).toList(),
                wouldBeProtected,
                stake == null ? null : stake.withoutGroups());
    }
}
