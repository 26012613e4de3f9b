package io.tidemark.raft.identity;

import java.time.Instant;

/**
 * The record of a cluster bootstrap on a stopped node.
 *
 * @param time the time of the bootstrap
 * @param user the operating system user who ran the command
 * @param command the command, {@code restore} or {@code recover}
 * @param index the last log index included in the offsets; the new cluster's log starts after it
 * @param clusterId the new cluster's id
 * @param replaced the ids of the clusters that it replaced, comma separated; the first is the offsets' cluster
 * @param reason the reason that the user gave, or ""
 */
public record BootstrapRecord(
        Instant time, String user, String command, long index, String clusterId, String replaced, String reason) {}
