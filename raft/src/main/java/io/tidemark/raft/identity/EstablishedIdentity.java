package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.List;

/**
 * A node's identity, once its storage exists and is verified.
 *
 * @param clusterId the cluster's UUID, part of the Raft group's id
 * @param initialVoters the initial configuration for an empty log; empty for a joining node, which waits to be added
 * @param initialFormatLevel the format level of the cluster's table before its first log entry
 */
public record EstablishedIdentity(
        String clusterId, String nodeId, List<Endpoint> initialVoters, int initialFormatLevel) {}
