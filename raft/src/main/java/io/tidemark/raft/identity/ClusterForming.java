package io.tidemark.raft.identity;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.BootstrapGate;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.Trouble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a cluster together with all other configured members.
 *
 * <p>Each node polls the others with hello requests. The node with the smallest id waits until all others are ready and
 * have the same member list. It then generates the cluster id and stores it with every node's incarnation. Each other
 * node waits until a formed node lists it with its current incarnation, and stores the same data. So one node creates
 * the id, the id is durable before any other node sees it, and an interrupted node can resume.
 *
 * <p>Without {@code --form}, the node with the smallest id also waits until an operator requests the bootstrap at any of
 * the nodes.
 */
final class ClusterForming {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterForming.class);

    private final IdentitySettings settings;
    private final String incarnation;
    private final PeerPoll peers;
    private final BootstrapGate bootstrap;

    ClusterForming(IdentitySettings settings, String incarnation, PeerPoll peers, BootstrapGate bootstrap) {
        this.bootstrap = bootstrap;
        this.settings = settings;
        this.incarnation = incarnation;
        this.peers = peers;
    }

    /**
     * Waits, without a timeout, until a cluster exists.
     *
     * @return this node's identity in the new cluster, not stored yet; empty if a cluster exists that this directory
     *     did not bootstrap
     */
    Optional<StoredIdentity> form() throws StartCancelledException {
        while (true) {
            SortedMap<String, HelloReply> replies = peers.askAll(incarnation);
            List<HelloReply> formed = replies.values().stream()
                    .filter(reply -> reply.kind() == HelloReply.FORMED)
                    .toList();
            if (!formed.isEmpty()) {
                bootstrap.clusterExists(formed.get(0).clusterId());
                return adopt(formed);
            }
            boolean requested = settings.form()
                    || bootstrap.isRequested()
                    || replies.values().stream().anyMatch(HelloReply::formRequested);
            if (requested
                    && allReady(replies)
                    && settings.nodeId().equals(settings.members().firstKey())) {
                return Optional.of(bootstrap(replies));
            }
            String obstacles = obstacles(replies);
            bootstrap.accept(
                    "waiting to bootstrap a cluster of " + settings.members().keySet() + obstacles);
            if (requested) {
                peers.pause("to bootstrap a cluster" + obstacles);
            } else {
                peers.pause(new Trouble.NoCluster(), obstacles);
            }
        }
    }

    private Optional<StoredIdentity> adopt(List<HelloReply> formed) {
        for (HelloReply reply : formed) {
            SortedMap<String, BootstrapMember> bootstrapMembers = BootstrapMember.parse(reply.founders());
            if (bootstrapMembers != null
                    && BootstrapMember.isListed(bootstrapMembers, settings.nodeId(), incarnation)) {
                return Optional.of(new StoredIdentity(
                        reply.clusterId(),
                        settings.nodeId(),
                        incarnation,
                        bootstrapMembers,
                        reply.replaced(),
                        reply.formatLevel()));
            }
        }
        LOG.info(
                "found an existing cluster that this directory did not bootstrap, clusterId={}",
                formed.get(0).clusterId());
        return Optional.empty();
    }

    private StoredIdentity bootstrap(Map<String, HelloReply> replies) {
        TreeMap<String, BootstrapMember> bootstrapMembers = new TreeMap<>();
        settings.members().forEach((nodeId, address) -> {
            HelloReply reply = replies.get(nodeId);
            bootstrapMembers.put(
                    nodeId, new BootstrapMember(reply == null ? incarnation : reply.incarnation(), address));
        });
        int formatLevel =
                replies.values().stream().mapToInt(HelloReply::formatLevel).reduce(FormatLevel.NEWEST, Math::min);
        return new StoredIdentity(
                UUID.randomUUID().toString(), settings.nodeId(), incarnation, bootstrapMembers, "", formatLevel);
    }

    private boolean allReady(Map<String, HelloReply> replies) {
        return replies.keySet().containsAll(settings.peers().keySet())
                && replies.values().stream().allMatch(reply -> reply.kind() == HelloReply.FREE);
    }

    /** Describes the nodes that are not ready, each after a comma; "" if all are ready. */
    private String obstacles(Map<String, HelloReply> replies) {
        TreeSet<String> missing = new TreeSet<>(settings.peers().keySet());
        missing.removeAll(replies.keySet());
        StringBuilder line = new StringBuilder();
        if (!missing.isEmpty()) {
            line.append(", no response yet from ").append(missing);
        }
        StringBuilder wrong = new StringBuilder();
        replies.forEach((nodeId, reply) -> {
            if (reply.kind() == HelloReply.WAITING) {
                line.append(", nodeId=")
                        .append(nodeId)
                        .append(" is up but was not started with --form or waitWhenEmpty=true, or is not empty");
            } else if (reply.kind() == HelloReply.WRONG || !reply.members().equals(settings.membersText())) {
                wrong.append(", nodeId=").append(nodeId).append(" has members=").append(reply.members());
            }
        });
        if (!wrong.isEmpty()) {
            line.append(", the members in the settings differ").append(wrong);
            line.append(", but this node has members=").append(settings.membersText());
        }
        return line.toString();
    }
}
