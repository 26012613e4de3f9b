package io.tidemark.testkit.cluster;

import java.util.List;
import java.util.function.Predicate;

/** The lines that one node has logged since this object was created. The thread that created it owns it. */
public final class NodeLog {

    private final ClusterNode node;
    private final int before;

    public NodeLog(ClusterNode node) {
        this.node = node;
        this.before = node.output().length();
    }

    /** Returns the matching lines so far. */
    public List<String> lines(Predicate<String> wanted) {
        return node.output().substring(before).lines().filter(wanted).toList();
    }

    public ClusterNode node() {
        return node;
    }
}
