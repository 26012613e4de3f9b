package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What {@link ResetOracle} knows of a position's latest reset. */
final class KnownReset {

    static final class Commit {
        final long offset;
        final long millis;
        final SimulatedBroker broker;
        boolean isDurable;

        Commit(long offset, long millis, SimulatedBroker broker) {
            this.offset = offset;
            this.millis = millis;
            this.broker = broker;
        }
    }

    record LastCommit(RunningConsumer.Queue sender, long offset) {}

    final int id;
    final long target;
    final long millis;

    /** The process at which a tool made the reset, or null. */
    final @Nullable SimulatedBroker tools;

    final @Nullable LastCommit before;

    /** The offsets that descend from the reset. */
    final Set<Long> descendants = new HashSet<>();

    /** The commits of those offsets that a broker has stored, oldest first. */
    final List<Commit> commits = new ArrayList<>();

    /** The process on which a consumer first continued from the target. */
    @Nullable
    SimulatedBroker takenOn;

    /** When a consumer last continued from the reset; 0 if none has. */
    long takenMillis;

    /** Whether a master has run since. A slave serves no reset that no master has received. */
    boolean hadMaster;

    /** Whether a tool's reset has had the time to reach Tidemark. */
    boolean wasSent;

    boolean wasTakenOnSlave;

    /** Whether a consumer has got the target from a master that had ended by then. */
    boolean wasToldLate;

    /** Whether two consumers have had the queue at the same time since. */
    boolean wasShared;

    boolean isOver;

    final ResetStatements statements = new ResetStatements();

    KnownReset(int id, long target, long millis, @Nullable SimulatedBroker tools, @Nullable LastCommit before) {
        this.before = before;
        this.id = id;
        this.target = target;
        this.millis = millis;
        this.tools = tools;
        descendants.add(target);
    }
}
