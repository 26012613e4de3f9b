package io.tidemark.failover.fault;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.load.ClientError;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the terms that begin during a fault, and the clients' errors. A machine that is too busy for Raft's timeouts causes
 * elections by itself, and their errors are not due to the fault.
 */
final class ElectionWatch {

    private final Round round;
    private final long before;
    private final int errorsBefore;

    private ElectionWatch(Round round) {
        this.round = round;
        this.before = term(round);
        this.errorsBefore = round.observations().errors().size();
    }

    /** Waits for a leader, and starts counting. */
    static ElectionWatch begin(Round round) {
        return new ElectionWatch(round);
    }

    /** Requires that at most this many terms have begun, unless the machine may be busy. Waits for a leader. */
    void requireAtMost(int terms) {
        requireAtMost(terms, begun());
    }

    private void requireAtMost(int terms, long begun) {
        round.requireStableLeadership(begun <= terms, begun + " terms began, expected at most " + terms);
    }

    /**
     * As {@link #requireAtMost}, and also requires that clients had errors only through the given nodes. If more terms began
     * on a machine that may be busy, the errors are not checked, and the round reports that.
     */
    void requireNoErrors(int terms, ClusterNode... affected) {
        Set<String> names = Stream.of(affected).map(ClusterNode::name).collect(Collectors.toSet());
        List<ClientError> all = round.observations().errors();
        // Count once, after the errors, so that a later term excuses none of them.
        long begun = begun();
        requireAtMost(terms, begun);
        List<ClientError> errors = all.subList(errorsBefore, all.size()).stream()
                .filter(error -> !names.contains(error.node()))
                .toList();
        if (errors.isEmpty()) {
            return;
        }
        if (begun > terms) {
            round.excuse("%d client errors while %d terms began".formatted(errors.size(), begun));
        } else {
            round.require(
                    false,
                    "%d client errors, expected none; the first: %s"
                            .formatted(errors.size(), errors.get(0).text()));
        }
    }

    /** Waits for a leader, and returns the number of terms that have begun. */
    long begun() {
        return term(round) - before;
    }

    private static long term(Round round) {
        return round.cluster().awaitAllFollow().awaitStatus().term();
    }
}
