package io.tidemark.raft;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a node's store. Each value has already been validated individually. {@code conf/tidemark.conf}
 * documents the settings.
 *
 * @param nodeId this node's name, one of {@code members}
 * @param members the configured members, including this node: all initial members, or at least one current member
 * @param rootDir the data directory, absolute
 * @param logPath the parent of the Raft log's directory log/, absolute; may be on another disk
 * @param form whether a node with an empty directory may bootstrap a new cluster with the other members
 * @param clientAddress this node's client address, host:port; reported to the other members
 * @param snapshotInterval the minimum time between two snapshots
 * @param electionTimeoutMillis how long a follower waits without contact from a leader before it starts an election
 * @param electionJitterMillis the maximum random time added to an election period, in which a follower checks the
 *     timeout three times
 * @param requestParkMillis how long a request waits for a leader before it is rejected
 * @param proposalWindowEntries the maximum number of log entries in flight
 * @param batchCommitsMax the maximum number of positions in a log entry, unless a single commit has more
 * @param queuedCommitsMax the maximum number of positions that wait to be proposed; further commits fail with BUSY. The
 *     same limit applies separately to waiting small reads and to waiting large reads
 * @param queuedBytesMax the maximum encoded size of the commits that wait to be proposed
 * @param positionsMax the maximum number of positions in the table; further new positions are rejected
 * @param positionsReserved how many of those positions commits must leave for resets and clones
 * @param logFreeBytesMin free bytes on the log's disk below which nothing is proposed
 * @param snapshotReserveBytes free bytes that writing a snapshot must leave on its disk
 * @param logBytesMax the log size above which a snapshot does not wait for a follower that is copying the previous one
 * @param sync whether log, meta and snapshots are fsynced
 * @param tls the files for TLS on the Raft port; empty for plain connections
 * @param waitWhenEmpty whether a node without usable data waits for an operator's command instead of exiting
 * @param raftListenAddress the local address of the Raft port; by default, this node's address in {@code members}
 */
public record StoreSettings(
        String nodeId,
        List<MemberAddress> members,
        Path rootDir,
        Path logPath,
        boolean form,
        String clientAddress,
        Duration snapshotInterval,
        int electionTimeoutMillis,
        int electionJitterMillis,
        int requestParkMillis,
        int proposalWindowEntries,
        int batchCommitsMax,
        int queuedCommitsMax,
        long queuedBytesMax,
        long positionsMax,
        long positionsReserved,
        long logFreeBytesMin,
        long snapshotReserveBytes,
        long logBytesMax,
        boolean sync,
        Optional<TlsFiles> tls,
        boolean waitWhenEmpty,
        BindAddress raftListenAddress) {

    public StoreSettings {
        members = List.copyOf(members);
    }

    /** Returns the address that {@code members} lists for this node. */
    public static BindAddress memberAddress(String nodeId, List<MemberAddress> members) {
        return members.stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .map(member -> new BindAddress(member.host(), member.port()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nodeId=" + nodeId + " is not in members"));
    }

    /**
     * A local address to listen on.
     *
     * @param host a name or an IP address, without brackets
     */
    public record BindAddress(String host, int port) {

        @Override
        public String toString() {
            return (host.indexOf(':') < 0 ? host : '[' + host + ']') + ':' + port;
        }
    }

    /**
     * A member and the address of its Raft port.
     *
     * @param host a name or an IP address, without brackets
     */
    public record MemberAddress(String nodeId, String host, int port) {

        /** Returns the address for JRaft, which can parse an IPv6 address only in brackets. */
        public Endpoint endpoint() {
            return new Endpoint(host.indexOf(':') < 0 ? host : '[' + host + ']', port);
        }
    }
}
