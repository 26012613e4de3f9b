package io.tidemark.testkit.history;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a linearizable read has no smaller revision than a successful commit that its client sent to the same node before,
 * even if the client had not received the commit's response yet. {@link RevisionOrderChecker} checks that the read returns the
 * table at that revision.
 *
 * <p>It relies on the load: a client sends its operations in the order in which they are recorded, and leaves a connection only
 * when its operations there have ended. Rule: {@link Rule#READ_YOUR_WRITES}. Cost: O(n).
 */
public final class ReadYourWritesChecker implements HistoryChecker {

    private record Connection(String client, String node) {}

    @Override
    public Verdict check(History history) {
        Findings findings = new Findings(ReadYourWritesChecker.class, history);
        Map<Connection, Integer> newestCommits = new HashMap<>();
        for (int operation = 0; operation < history.size(); operation++) {
            if (!history.isOk(operation) || history.kind(operation) == OperationKind.STALE_QUERY) {
                continue;
            }
            Connection connection = new Connection(history.client(operation), history.node(operation));
            Integer commit = newestCommits.get(connection);
            boolean isOlder = commit != null && history.revision(operation) < history.revision(commit);
            if (history.isCommit(operation) && !isOlder) {
                newestCommits.put(connection, operation);
            } else if (!history.isCommit(operation) && commit != null && isOlder) {
                String explanation = "the read is at revision %d, but the commit sent before it has revision %d"
                        .formatted(history.revision(operation), history.revision(commit));
                findings.add(Rule.READ_YOUR_WRITES, explanation, commit, operation);
            }
        }
        return findings.verdict(0);
    }
}
