package io.tidemark.testkit.history;

/**
 * Checks that the cluster's own order, the revisions, is a linearization. Every violation that it finds is definite.
 *
 * <p>Commits are ordered by revision, and a read follows all commits of its revision. If a commit was acknowledged before
 * another operation began, a later read has at least its revision, and a later commit has a greater one, because an applied
 * entry takes no further commits. Commits of one entry share a revision. For each position the last of them wins, and only
 * reads reveal which one that is. A stale read returns a complete past state at its revision. It may be older than earlier
 * responses, but no later commit has its revision or a smaller one.
 *
 * <p>A commit with an unknown outcome has no revision. If no read returned it, it need not have happened. Otherwise it
 * happened once, at one revision for all its positions, and {@link UnknownCommits} searches for such a revision. A history is
 * therefore valid if and only if some choice of entries for those commits makes the revisions an order.
 *
 * <p>Rules: {@link Rule#FROM_NOWHERE} to {@link Rule#UNKNOWN_REAPPEARED}. Cost: O(n log n) time for n operations and their
 * positions. Source: Gibbons and Korach, "Testing shared memories" (1997), show that linearizability is easy to check once
 * the order of writes is known. Here the cluster reports that order.
 */
public final class RevisionOrderChecker implements HistoryChecker {

    private final long completedMin;

    /** @param completedMin the number of commits, and of queries, that must have succeeded for a history to be valid */
    public RevisionOrderChecker(long completedMin) {
        this.completedMin = completedMin;
    }

    @Override
    public Verdict check(History history) {
        return SmallestWindow.of(judge(history), this::judge);
    }

    private Verdict judge(History history) {
        Findings findings = new Findings(RevisionOrderChecker.class, history);
        Clusters clusters = new Clusters(history);
        String obstacle = clusters.obstacle();
        if (obstacle != null) {
            return findings.unknown(obstacle);
        }
        clusters.findImpossibleReads(findings);
        if (!findings.isEmpty()) {
            return findings.verdict(completedMin);
        }
        RealTimeOrder realTime = new RealTimeOrder(history);
        realTime.findBackwardSteps(findings);
        Runs runs = new Runs(history, clusters);
        Timeline[] timelines = new Timeline[history.keys()];
        for (int key = 0; key < timelines.length; key++) {
            timelines[key] = new Timeline(key, history, clusters, runs);
            timelines[key].check(findings);
        }
        if (!findings.isEmpty()) {
            return findings.verdict(completedMin);
        }
        UnknownCommits unknown = new UnknownCommits(history, clusters, runs, timelines, realTime);
        if (!unknown.narrow(findings)) {
            return findings.unknown("the revisions of the commits of unknown outcome were not found in time");
        }
        if (findings.isEmpty()) {
            new BatchOrder(history, clusters, runs, timelines, unknown).findCircle(findings);
        }
        return findings.verdict(completedMin);
    }
}
