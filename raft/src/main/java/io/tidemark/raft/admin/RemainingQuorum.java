package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the cluster keeps a quorum without one of its voters. */
record RemainingQuorum(Members members, GroupConfiguration group) {

    /** Returns why this voter cannot be removed; empty if a quorum of the remaining voters responds. */
    Optional<String> lostWithout(String nodeId, PeerId peer) {
        List<PeerId> rest = new ArrayList<>(members.inForce().getPeers());
        rest.remove(peer);
        if (rest.isEmpty()) {
            return Optional.of("node=" + nodeId + " is the only voter");
        }
        List<PeerId> responding = new ArrayList<>(group.respondingVoters());
        responding.retainAll(rest);
        return responding.size() > rest.size() / 2
                ? Optional.empty()
                : Optional.of("without node=" + nodeId + " only " + responding.size() + " of " + rest.size()
                        + " voters respond, which is not a quorum; start the others first");
    }
}
