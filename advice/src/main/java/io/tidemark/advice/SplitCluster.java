package io.tidemark.advice;

import io.tidemark.core.protocol.WarningCode;
import io.tidemark.core.text.Words;
import java.util.List;

/** Words the fault in which the nodes of one site form several clusters. */
public final class SplitCluster {

    private SplitCluster() {}

    public static String warning(List<String> otherNodes) {
        return "the cluster is split: another cluster takes commits on " + Words.some(otherNodes)
                + ", as after a restore on several hosts. Choose the cluster to keep. Stop each other node, move its"
                + " data directory away, start it again, and run 'tidemark member add' for it"
                + WarningCode.SPLIT.suffix();
    }
}
