package io.tidemark.raft;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.founding.Founding;
import io.tidemark.core.founding.FoundingPlan.Standing;
import io.tidemark.raft.identity.RollCall.Present;
import io.tidemark.raft.recovery.SingleNodeBootstrap;
import io.tidemark.raft.recovery.StoppedNode;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.LastTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Founds a cluster with what a node still has, when the majority of its own one is lost for good. */
public final class SurvivorFounding {

    private SurvivorFounding() {}

    /** As {@link io.tidemark.core.founding.ClusterFounder#withRemains}. */
    public static Founding prepare(StoreSettings settings, boolean execute) throws IOException {
        return SingleNodeBootstrap.prepare(settings, execute, SurvivorFounding::prepare);
    }

    private static SingleNodeBootstrap prepare(StoppedNode node) throws StoreStartException, IOException {
        String cluster = node.founder()
                .presentCluster()
                .orElseThrow(() -> new IOException(node.directory().root()
                        + " belongs to no cluster, so there is nothing to go on with. A backup can be restored."));
        LastTable offsets = LastTable.read(node.directory(), node.founder().initialFormatLevel());
        if (offsets.voters().isEmpty()) {
            throw new IOException(node.directory().root() + " knows of no voter of cluster " + cluster
                    + ": the node was never added to it, or lost what it had. Nothing was changed. Recover one that"
                    + " was a voter, or restore a backup.");
        }
        List<Endpoint> others = offsets.voters().stream()
                .filter(voter -> !voter.equals(node.address()))
                .toList();
        boolean votes = others.size() < offsets.voters().size();
        return new SingleNodeBootstrap(
                "recover",
                node,
                offsets,
                cluster,
                others,
                votes && others.isEmpty() ? Standing.FOUNDED : Standing.USED,
                objection(cluster, votes, offsets.voters(), node.running(others)));
    }

    /** Why a node must not go on alone while these run, or "". */
    private static String objection(String cluster, boolean votes, List<Endpoint> voters, List<Present> running) {
        Optional<Present> successor =
                running.stream().filter(other -> other.tookThePlaceOf(cluster)).findFirst();
        if (successor.isPresent()) {
            return successor.get().nodeId() + " runs at " + successor.get().address() + ": its cluster "
                    + successor.get().clusterId()
                    + " took the place of this one. Empty this node's directory, and add it there with"
                    + " 'tidemark member add'.";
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
                        ? ": there is a majority, and nothing has to be lost. Start this node."
                        : " too. Stop it, and go on with that one of the two whose last entry has the higher term, or"
                                + " with equal terms the higher index.");
    }
}
