package io.tidemark.failover.fault;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.load.ClientError;
import io.tidemark.failover.run.Round;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the terms that begin during an injury, and the errors of clients. A machine that is too busy for the timeouts of
 * Raft brings about elections of its own, and the errors of those are not the injury's.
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

    /** Counts from now on; waits until there is a leader. */
    static ElectionWatch begin(Round round) {
        return new ElectionWatch(round);
    }

    /** Requires that no more than so many terms have begun, unless the machine may be busy; waits until there is a leader. */
    void requireAtMost(int terms) {
        requireAtMost(terms, begun());
    }

    private void requireAtMost(int terms, long begun) {
        round.requireStableLeadership(begun <= terms, begun + " terms began, expected at most " + terms);
    }

    /**
     * As {@link #requireAtMost}, and that no client has had an error meanwhile, but through these nodes. Where more terms
     * began on a machine that may be busy, errors are not judged, which the round then tells.
     */
    void requireNoErrors(int terms, ClusterNode... injured) {
        Set<String> names = Stream.of(injured).map(ClusterNode::name).collect(Collectors.toSet());
        List<ClientError> all = round.observations().errors();
        // Once, and after the errors: a term that begins later excuses none of them.
        long begun = begun();
        requireAtMost(terms, begun);
        List<ClientError> errors = all.subList(errorsBefore, all.size()).stream()
                .filter(error -> !names.contains(error.node()))
                .toList();
        if (errors.isEmpty()) {
            return;
        }
        if (begun > terms) {
            round.excuse("%d errors of clients while %d terms began".formatted(errors.size(), begun));
        } else {
            round.require(
                    false,
                    "%d errors of clients, expected none; the first: %s"
                            .formatted(errors.size(), errors.get(0).text()));
        }
    }

    /** How many terms have begun; waits until there is a leader. */
    long begun() {
        return term(round) - before;
    }

    private static long term(Round round) {
        return round.cluster().awaitAllFollow().awaitStatus().term();
    }
}
