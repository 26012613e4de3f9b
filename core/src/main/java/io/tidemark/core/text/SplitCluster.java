package io.tidemark.core.text;

import java.util.List;

/** Words the fault in which the nodes of one site form several clusters. */
public final class SplitCluster {
    public static final String REMEDY =
            "Choose the cluster to keep. Stop each other node, move its data directory away, start it again, and run 'tidemark member add' for it";

    private SplitCluster() {}

    public static String warning(List<String> otherNodes) {
        return "the cluster is split: another cluster takes commits on " + Words.some(otherNodes)
                + ", as after a restore on several hosts. " + REMEDY + NodeWarnings.code(NodeWarnings.SPLIT);
    }
}
