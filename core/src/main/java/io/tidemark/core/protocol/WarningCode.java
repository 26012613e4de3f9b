package io.tidemark.core.protocol;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code of a node's warning on which programs act. The protocol gives each warning as a line of text, and documents the code in
 * it, such as {@code (code=log-full)}. This is the only writer and reader of that form. No decision of a node depends on a warning.
 */
public enum WarningCode {
    /**
     * The disk with the node's Raft log has less free space than the node's setting {@code logFreeBytesMin} requires, so the node cannot
     * be the leader. If all nodes have this warning, Tidemark cannot store any offset.
     *
     * <p>Free space on that disk. See "TidemarkLogDiskFull".
     */
    LOG_FULL("log-full"),

    /**
     * A write to the node's Raft log hangs, so the node stores nothing. A cluster of three nodes keeps working, but stops if a second
     * node fails.
     *
     * <p>Look for disk errors with {@code dmesg}. If the disk does not recover, replace the node. See "Lost or corrupt data".
     */
    LOG_STALLED("log-stalled"),

    /**
     * Some nodes lack the leader's newest writes, and have copied no writes for over 30 s. The warning appears in the leader's row, and
     * names the stalled nodes. Tidemark still stores offsets while a majority works.
     *
     * <p>Follow "TidemarkFollowerStalled".
     */
    FOLLOWERS_STALLED("followers-stalled"),

    /**
     * The node's data directory is empty, and the node has found no cluster to join. The node serves no offsets.
     *
     * <p>If the cluster already exists, start its other nodes. For a new cluster, run {@code tidemark cluster form --execute}. If all
     * nodes have lost their data, do not run {@code cluster form}, but restore a backup. See "Restore a lost cluster".
     */
    NO_CLUSTER("no-cluster"),

    /**
     * Nodes that should form one cluster have formed several separate clusters, each with its own offsets.
     *
     * <p>Follow "TidemarkClusterSplit".
     */
    SPLIT("split");

    private static final Pattern FORM = Pattern.compile("\\(code=([a-z-]+)(?: nodes=([^ )]+))?\\)");

    private final String token;

    WarningCode(String token) {
        this.token = token;
    }

    /** Returns what follows the sentence of a warning with this code. */
    public String suffix() {
        return " (code=" + token + ")";
    }

    /** Returns what follows the sentence of a warning with this code that is about these nodes. */
    public String suffix(List<String> nodes) {
        return " (code=" + token + " nodes=" + String.join(",", nodes) + ")";
    }

    /** Whether a warning has this code. */
    public boolean isIn(String warning) {
        return isIn(List.of(warning));
    }

    /** Whether one of the warnings has this code. */
    public boolean isIn(List<String> warnings) {
        return find(warnings).findAny().isPresent();
    }

    /** Returns the nodes that the warnings with this code are about. */
    public List<String> nodesIn(List<String> warnings) {
        return find(warnings)
                .filter(code -> code.group(2) != null)
                .flatMap(code -> Stream.of(code.group(2).split(",", -1)))
                .toList();
    }

    private Stream<MatchResult> find(List<String> warnings) {
        return warnings.stream()
                .flatMap(warning -> FORM.matcher(warning).results())
                .filter(code -> code.group(1).equals(token));
    }
}
