package io.tidemark.testkit;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.HistoryChecker;
import io.tidemark.testkit.history.ReadYourWritesChecker;
import io.tidemark.testkit.history.RevisionOrderChecker;
import io.tidemark.testkit.history.Verdict;
import io.tidemark.testkit.history.ZoneChecker;
import io.tidemark.testkit.load.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The checks that follow every round, whatever its fault. */
public final class Checks {

    /** A round with fewer successful commits or linearizable queries proves nothing. */
    public static final long COMPLETED_MIN = 100;

    private static final List<HistoryChecker> CHECKERS = List.of(
            new RevisionOrderChecker(COMPLETED_MIN), new ZoneChecker(COMPLETED_MIN), new ReadYourWritesChecker());

    private Checks() {}

    /** Returns the findings of all checkers, including the running check. The list is empty if the history is valid. */
    public static List<String> judge(History history, Observations observations) {
        List<String> failures = new ArrayList<>(judge(history));
        failures.addAll(failure(observations.monotone().verdict(history, COMPLETED_MIN)));
        return failures;
    }

    /** Returns the findings for a history without a running check. The list is empty if the history is valid. */
    public static List<String> judge(History history) {
        return CHECKERS.stream()
                .flatMap(checker -> failure(checker.check(history)).stream())
                .toList();
    }

    private static List<String> failure(Verdict verdict) {
        return verdict instanceof Verdict.Valid ? List.of() : List.of(verdict.text());
    }

    /** Waits until every node runs and knows the leader, and reports a node that has exited by itself. */
    public static void requireAllServe(LocalCluster cluster) {
        String ended = cluster.nodes().stream()
                .filter(node -> !node.isRunning())
                .map(ClusterNode::name)
                .collect(Collectors.joining(", "));
        if (!ended.isEmpty()) {
            throw new IllegalStateException("exited on its own: " + ended);
        }
        cluster.awaitAllFollow();
    }
}
