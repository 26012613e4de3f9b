package io.tidemark.raft.identity;

import java.util.Optional;

/** Supplies the cluster's committed membership. */
@FunctionalInterface
public interface MembershipSource {

    /**
     * Returns the committed configuration if a quorum has just confirmed that this node is the leader, otherwise empty.
     * A node that lost its disk uses the result to decide whether it may start empty, so a deposed leader must not
     * respond. May block for a second; runs on a dedicated thread.
     */
    Optional<Membership> confirmedMembership();
}
