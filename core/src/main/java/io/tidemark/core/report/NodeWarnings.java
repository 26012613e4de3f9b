package io.tidemark.core.report;

import java.util.List;

/**
 * Words the warnings that decide whether a node can store writes, and recognizes them in a node's status. Their beginnings
 * must not change: earlier releases use the same words, and report these conditions in no other way.
 */
public final class NodeWarnings {

    private static final String LOG_DISK_FULL = "the log's disk has less than logFreeBytesMin=";
    private static final String LOG_STALLED = "a write to the log is stalled";
    private static final String STALLED_FOLLOWERS = "followers [";

    private NodeWarnings() {}

    public static String logDiskFull(long reserveBytes, String logPath) {
        return LOG_DISK_FULL + reserveBytes + " bytes free at " + logPath + ", nothing was proposed; free some space";
    }

    public static String logDiskFilling(long freeBytes, long reserveBytes, String logPath) {
        return "the log's disk is filling up: " + (freeBytes >> 20) + " MiB are free at " + logPath
                + ". Below logFreeBytesMin=" + reserveBytes + " bytes, this node cannot lead; free some space";
    }

    public static String logStalled(String directory) {
        return LOG_STALLED + ": check the disk of directory=" + directory;
    }

    /** Words the leader's warning of members that apply nothing. */
    public static String stalledFollowers(List<String> names, int seconds) {
        return STALLED_FOLLOWERS + String.join(", ", names) + "] are behind and have made no progress for over "
                + seconds + " s: check that they are running and reachable, and read their logs";
    }

    /** Whether a node with these warnings rejects all writes while it leads. */
    public static boolean isLogDiskFull(List<String> warnings) {
        return warnings.stream().anyMatch(warning -> warning.startsWith(LOG_DISK_FULL));
    }

    /** Whether a node with these warnings stores no entries, and so counts for no majority. */
    public static boolean isLogStalled(List<String> warnings) {
        return warnings.stream().anyMatch(warning -> warning.startsWith(LOG_STALLED));
    }

    /** Whether the log of a node with these warnings is neither full nor stalled. */
    public static boolean isLogWritable(List<String> warnings) {
        return !isLogDiskFull(warnings) && !isLogStalled(warnings);
    }

    /** Returns the members that these warnings of a leader name as stalled. */
    public static List<String> stalledFollowersIn(List<String> warnings) {
        return warnings.stream()
                .filter(warning -> warning.startsWith(STALLED_FOLLOWERS) && warning.contains("] "))
                .map(warning -> warning.substring(STALLED_FOLLOWERS.length(), warning.indexOf("] ")))
                .flatMap(names -> List.of(names.split(", ", -1)).stream())
                .toList();
    }
}
