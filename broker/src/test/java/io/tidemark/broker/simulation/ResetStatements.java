package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.wire.ResetSign;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The invariant that each statement about a reset is an observation. It holds what the consumers have done since one reset. */
final class ResetStatements {
    private static final Set<ResetSign> FOLLOWED =
            EnumSet.of(ResetSign.CONTINUED, ResetSign.CONTINUED_AFTER_LOAD, ResetSign.CONTINUED_WITH_CACHE);

    /** Whether a consumer has pulled or popped from the target, or from an offset that descends from it. */
    boolean hasRead;

    /** Whether one has got there from a broker, and not by reading the messages before it. */
    boolean hasJumped;

    /** Whether one has fetched a message before the target, and whether it has then reached the target in that way. */
    boolean hasFetchedBefore;

    boolean hasPassed;

    /** The offsets to which applications have sought. */
    final Set<Long> sought = new HashSet<>();

    /** The process on which the group's only consumer has sought away from the target before it had committed anything else. */
    @Nullable
    SimulatedBroker leftOn;

    /** A consumer that commits to the master, and the connection on which it does so. */
    FakeConsumers.@Nullable Link committer;

    /** Returns why a statement of a broker is false, or null. */
    @Nullable
    String objection(ResetStatus status, SimulatedBroker broker, ResetSimulation site) {
        ResetSign sign = status.sign;
        if ((FOLLOWED.contains(sign) || sign == ResetSign.DRAINING || sign == ResetSign.UNMOVED) && !hasRead) {
            return "no consumer has read from the target";
        }
        if (FOLLOWED.contains(sign) && sign != ResetSign.CONTINUED_AFTER_LOAD && hasPassed && !hasJumped) {
            return "the consumer has read the messages that it was to skip";
        }
        if (FOLLOWED.contains(sign) && broker.equals(leftOn)) {
            return "the application has chosen another offset";
        }
        return switch (sign) {
            case NO_CONSUMER -> committer != null && committer.isOpen ? "a consumer commits" : null;
            case PAUSING -> site.setup.release() == ResetSetup.Release.SERVER_SIDE ? "no consumer pauses" : null;
            case SOUGHT -> sought.contains(status.offset) ? null : "no application has sought that offset";
            case PASSED -> hasFetchedBefore ? null : "no consumer has fetched a message before the target";
            case IGNORED, OWN_OFFSET, CHOOSING -> site.oracle.hadDissenter ? null : "each consumer follows its group";
            default -> null;
        };
    }
}
