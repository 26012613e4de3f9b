package io.tidemark.core.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words the warnings on which programs act, and recognizes them in a node's status. The protocol gives each warning as a line of
 * text, and documents the code in it: {@code (code=log-full)}. No decision of a node depends on a warning.
 */
public final class NodeWarnings {

    static final String LOG_FULL = "log-full";
    static final String LOG_STALLED = "log-stalled";
    static final String FOLLOWERS_STALLED = "followers-stalled";
    static final String NO_CLUSTER = "no-cluster";
    static final String SPLIT = "split";

    private static final Pattern CODE = Pattern.compile("\\(code=([a-z-]+)(?: nodes=([^ )]+))?\\)");

    /** A warning's code, and the nodes that it is about. */
    private record Code(String name, List<String> nodes) {}

    private NodeWarnings() {}

    public static String logDiskFull(long reserveBytes, String logPath) {
        return "the log's disk has less than logFreeBytesMin=" + reserveBytes + " bytes free at " + logPath
                + ", nothing was proposed; free some space" + code(LOG_FULL);
    }

    public static String logDiskFilling(long freeBytes, long reserveBytes, String logPath) {
        return "the log's disk is filling up: " + (freeBytes >> 20) + " MiB are free at " + logPath
                + ". Below logFreeBytesMin=" + reserveBytes + " bytes, this node cannot lead; free some space";
    }

    public static String logStalled(String directory) {
        return "a write to the log is stalled: check the disk of directory=" + directory + code(LOG_STALLED);
    }

    /** Words the leader's warning of members that apply nothing. */
    public static String stalledFollowers(List<String> names, int seconds) {
        return "followers [" + String.join(", ", names) + "] are behind and have made no progress for over " + seconds
                + " s: check that they are running and reachable, and read their logs"
                + code(FOLLOWERS_STALLED + " nodes=" + String.join(",", names));
    }

    /** Words what a node without data waits for. */
    public static String noCluster() {
        return "its data directory is empty, and it has found no cluster. For a new cluster, run: tidemark cluster form --execute."
                + " If all nodes lost their data, restore a backup instead (tidemark restore)" + code(NO_CLUSTER);
    }

    static String code(String facts) {
        return " (code=" + facts + ")";
    }

    private static Code codeOf(String warning) {
        Matcher code = CODE.matcher(warning);
        return code.find()
                ? new Code(
                        code.group(1),
                        code.group(2) == null
                                ? List.of()
                                : List.of(code.group(2).split(",", -1)))
                : new Code("", List.of());
    }

    /** Whether a node with this warning waits for {@code cluster form}. */
    public static boolean isNoCluster(String warning) {
        return codeOf(warning).name().equals(NO_CLUSTER);
    }

    /** Whether this is the warning of a {@link SplitCluster}. */
    public static boolean isSplit(String warning) {
        return codeOf(warning).name().equals(SPLIT);
    }

    /** Whether a node with these warnings rejects all writes while it leads. */
    public static boolean isLogDiskFull(List<String> warnings) {
        return warnings.stream().anyMatch(warning -> codeOf(warning).name().equals(LOG_FULL));
    }

    /** Whether a node with these warnings stores no entries, and so counts for no majority. */
    public static boolean isLogStalled(List<String> warnings) {
        return warnings.stream().anyMatch(warning -> codeOf(warning).name().equals(LOG_STALLED));
    }

    /** Returns the members that these warnings of a leader name as stalled. */
    public static List<String> stalledFollowersIn(List<String> warnings) {
        return warnings.stream()
                .map(NodeWarnings::codeOf)
                .filter(code -> code.name().equals(FOLLOWERS_STALLED))
                .flatMap(code -> code.nodes().stream())
                .toList();
    }
}
