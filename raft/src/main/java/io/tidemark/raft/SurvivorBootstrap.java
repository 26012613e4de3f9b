package io.tidemark.raft;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.identity.AddressRecord;
import io.tidemark.raft.identity.RollCall.Present;
import io.tidemark.raft.recovery.SingleNodeBootstrap;
import io.tidemark.raft.recovery.StoppedNode;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Bootstraps a cluster from a surviving node's data after a majority is permanently lost or has changed its
 * addresses, for {@code tidemark recover}.
 */
public final class SurvivorBootstrap {

    private SurvivorBootstrap() {}

    /** Prepares the bootstrap; see {@link io.tidemark.table.stopped.OfflineBootstrapper#withRemains}. */
    public static OfflineBootstrap prepare(StoreSettings settings, boolean execute) throws IOException {
        return SingleNodeBootstrap.prepare(settings, execute, SurvivorBootstrap::prepare);
    }

    private static SingleNodeBootstrap prepare(StoppedNode node) throws StoreStartException, IOException {
        String cluster = node.bootstrapper()
                .presentCluster()
                .orElseThrow(() -> new IOException(node.directory().root()
                        + " belongs to no cluster, so there is nothing to recover. Restore a backup"
                        + " instead."));
        LastTable offsets = LastTable.read(node.directory(), node.bootstrapper().initialFormatLevel());
        if (offsets.voters().isEmpty()) {
            throw new IOException(node.directory().root() + " knows of no voter of cluster " + cluster
                    + ": the node was never added to it, or lost its data. Nothing was changed. Recover a"
                    + " node that was a voter, or restore a backup.");
        }
        boolean votes = offsets.voters().contains(node.address());
        Endpoint own = votes
                ? node.address()
                : new AddressRecord(node.directory()).last().orElse(node.address());
        List<Endpoint> others =
                offsets.voters().stream().filter(voter -> !voter.equals(own)).toList();
        return new SingleNodeBootstrap(
                SingleNodeBootstrap.RECOVER,
                node,
                offsets,
                cluster,
                own,
                others,
                votes && others.isEmpty() ? Standing.FOUNDED : Standing.USED,
                objection(cluster, votes, offsets.voters(), node.running(others)));
    }

    /** Returns why the running nodes prevent a recovery from this node, or "" if they do not. */
    private static String objection(String cluster, boolean votes, List<Endpoint> voters, List<Present> running) {
        Optional<Present> successor =
                running.stream().filter(other -> other.tookThePlaceOf(cluster)).findFirst();
        if (successor.isPresent()) {
            return successor.get().nodeId() + " runs at " + successor.get().address() + ": its cluster "
                    + successor.get().clusterId()
                    + " has replaced this node's cluster. Empty this node's directory, and add the node to"
                    + " that cluster with 'tidemark member add'.";
        }
        List<Present> left = running.stream()
                .filter(other -> other.clusterId().equals(cluster))
                .toList();
        if (left.isEmpty()) {
            return "";
        }
        long voting =
                left.stream().filter(other -> voters.contains(other.address())).count();
        boolean majority =
                2 * (voting + (votes ? 1 : 0)) > voters.size() || left.stream().anyMatch(Present::leads);
        return left.get(0).nodeId() + " runs at " + left.get(0).address()
                + (majority
                        ? ": a majority is available, so the cluster can continue without data loss. Start"
                                + " this node."
                        : " too. Stop it. Then recover whichever of the two nodes has the higher term in"
                                + " its last entry or, if the terms are equal, the higher index.");
    }
}
