package io.tidemark.raft.identity;

import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.start.ForeignClusterException;
import io.tidemark.raft.start.ForeignClusterException.Relation;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.storage.DataDirectory;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Checks at startup that the data directory and the peers belong to the same cluster. It does not wait for peers that
 * are down, because they run the same check when they start. If a peer is in another cluster, the check waits briefly
 * for a peer in this cluster, and one such peer is enough.
 */
final class ForeignCheck {

    /** A node that no peer responds to has no majority, so this wait delays no commit. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private final DataDirectory directory;
    private final PeerPoll peers;
    private final Duration timeout;

    ForeignCheck(DataDirectory directory, PeerPoll peers, Duration timeout) {
        this.directory = directory;
        this.peers = peers;
        this.timeout = timeout;
    }

    void requireSameCluster(StoredIdentity own) throws ForeignClusterException, StartCancelledException {
        long deadline = System.nanoTime() + timeout.toNanos();
        long silenceDeadline = System.nanoTime() + SILENCE_MAX.toNanos();
        while (true) {
            SortedMap<String, HelloReply> replies = peers.askAll(own.incarnation());
            if (replies.isEmpty() && peers.hasTimedOut() && System.nanoTime() - silenceDeadline < 0) {
                // On a starved host, that does not mean that they are down.
                peers.pause("no peer has responded in time");
                continue;
            }
            Optional<HelloReply> successor = replies.values().stream()
                    .filter(reply -> StoredIdentity.isReplaced(own.clusterId(), reply.replaced()))
                    .findFirst();
            if (successor.isPresent()) {
                // One such response is enough. Other nodes of the replaced cluster may be starting too, and would agree
                // with this node.
                throw foreign(own, successor.get(), Relation.SUCCESSOR);
            }
            Optional<HelloReply> foreignPeer = replies.values().stream()
                    .filter(reply -> isForeign(reply, own))
                    .findFirst();
            boolean agreed = replies.values().stream()
                    .anyMatch(reply -> reply.clusterId().equals(own.clusterId()));
            if (foreignPeer.isEmpty() || agreed) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                boolean replaced = StoredIdentity.isReplaced(foreignPeer.get().clusterId(), own.replaced());
                boolean isSibling = !own.replaced().isEmpty()
                        && StoredIdentity.isReplaced(
                                own.replaced().split(",", -1)[0],
                                foreignPeer.get().replaced());
                throw foreign(
                        own,
                        foreignPeer.get(),
                        replaced ? Relation.LIVING_PREDECESSOR : isSibling ? Relation.SIBLING : Relation.UNRELATED);
            }
            peers.pause("peer=" + foreignPeer.get().nodeId() + " belongs to another cluster, clusterId="
                    + foreignPeer.get().clusterId());
        }
    }

    /**
     * Whether the peer is in another cluster. A cluster that this one replaced counts only if it still has a leader.
     */
    private static boolean isForeign(HelloReply reply, StoredIdentity own) {
        return reply.kind() == HelloReply.FORMED
                && !reply.clusterId().equals(own.clusterId())
                && (reply.leading() || !StoredIdentity.isReplaced(reply.clusterId(), own.replaced()));
    }

    private ForeignClusterException foreign(StoredIdentity own, HelloReply peer, Relation relation) {
        return new ForeignClusterException(
                directory.identityFile(), own.clusterId(), peer.nodeId(), peer.clusterId(), relation);
    }
}
