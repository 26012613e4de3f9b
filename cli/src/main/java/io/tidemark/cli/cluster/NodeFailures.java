package io.tidemark.cli.cluster;

import io.tidemark.client.NodeReport;
import java.util.regex.Pattern;

/** Classifies why a node did not report its status. A {@link NodeReport} has only the client's message. */
final class NodeFailures {

    private static final Pattern TIMEOUT = Pattern.compile("timed out|within [0-9]+ ms|in time");

    private NodeFailures() {}

    /** Returns whether any step timed out. A host rejects the connection to a node that has ended at once. */
    static boolean isLate(NodeReport node) {
        return TIMEOUT.matcher(node.failure()).find();
    }

    static boolean isLookupLate(NodeReport node) {
        return node.failure().contains("name lookup timed out");
    }

    static boolean isUnreachable(NodeReport node) {
        return node.failure().startsWith("cannot connect to ");
    }
}
