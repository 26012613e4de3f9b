package io.tidemark.client;

import java.util.Map;

/** A {@link ClusterReport}, and how the requests to the nodes without a status failed. Immutable. */
public final class ClusterSurvey {

    /** How one request failed. */
    record Failure(boolean isLate, boolean isLookupLate, boolean isUnreachable) {
        static final Failure NONE = new Failure(false, false, false);
    }

    private final ClusterReport report;
    private final Map<ServerAddress, Failure> failures;

    ClusterSurvey(ClusterReport report, Map<ServerAddress, Failure> failures) {
        this.report = report;
        this.failures = Map.copyOf(failures);
    }

    /** Returns the nodes' statuses and versions. */
    public ClusterReport report() {
        return report;
    }

    /** Returns whether any step timed out, so that the node may be running. A host rejects the connection to an ended node at once. */
    public boolean isLate(NodeReport node) {
        return failure(node).isLate();
    }

    /** Returns whether the lookup of the node's name timed out, or failed temporarily. */
    public boolean isLookupLate(NodeReport node) {
        return failure(node).isLookupLate();
    }

    /** Returns whether no TCP connection to the node was established. */
    public boolean isUnreachable(NodeReport node) {
        return failure(node).isUnreachable();
    }

    private Failure failure(NodeReport node) {
        return failures.getOrDefault(node.address(), Failure.NONE);
    }
}
