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
 * Compares a directory's cluster with the peers' before the node starts. It asks only those that answer at once: a peer
 * that comes later makes the same comparison itself. When peers disagree with each other, one that agrees is enough,
 * and it is waited for a little while.
 */
final class ForeignCheck {

    private final DataDirectory directory;
    private final PeerPoll peers;
    private final Duration patience;

    ForeignCheck(DataDirectory directory, PeerPoll peers, Duration patience) {
        this.directory = directory;
        this.peers = peers;
        this.patience = patience;
    }

    void requireSameCluster(StoredIdentity own) throws ForeignClusterException, StartCancelledException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            SortedMap<String, HelloReply> replies = peers.askAll(own.incarnation());
            Optional<HelloReply> successor = replies.values().stream()
                    .filter(reply -> StoredIdentity.isReplaced(own.clusterId(), reply.replaced()))
                    .findFirst();
            if (successor.isPresent()) {
                // One word is enough: others of this old cluster that start at the same time would agree with this
                // node.
                throw foreign(own, successor.get(), Relation.SUCCESSOR);
            }
            Optional<HelloReply> stranger = replies.values().stream()
                    .filter(reply -> isStranger(reply, own))
                    .findFirst();
            boolean agreed = replies.values().stream()
                    .anyMatch(reply -> reply.clusterId().equals(own.clusterId()));
            if (stranger.isEmpty() || agreed) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                boolean replaced = StoredIdentity.isReplaced(stranger.get().clusterId(), own.replaced());
                throw foreign(own, stranger.get(), replaced ? Relation.LIVING_PREDECESSOR : Relation.STRANGER);
            }
            peers.pause("peer=" + stranger.get().nodeId() + " belongs to another cluster, clusterId="
                    + stranger.get().clusterId());
        }
    }

    /** What is left of a cluster whose place this one took is none, unless it has a leader: then it was not lost. */
    private static boolean isStranger(HelloReply reply, StoredIdentity own) {
        return reply.kind() == HelloReply.FORMED
                && !reply.clusterId().equals(own.clusterId())
                && (reply.leading() || !StoredIdentity.isReplaced(reply.clusterId(), own.replaced()));
    }

    private ForeignClusterException foreign(StoredIdentity own, HelloReply peer, Relation relation) {
        return new ForeignClusterException(
                directory.identityFile(), own.clusterId(), peer.nodeId(), peer.clusterId(), relation);
    }
}
