package io.tidemark.raft;

import io.tidemark.raft.StoreSettings.MemberAddress;

/**
 * A change of membership, leadership or format level. A request can be repeated after any failure, on any leader: it
 * continues from the current configuration.
 */
public sealed interface AdminRequest {

    /** Bootstraps a cluster if all members are empty and wait for this request. Any node serves it, without a leader. */
    record FormCluster() implements AdminRequest {}

    /** Adds a running node as a learner. */
    record AddMember(MemberAddress member) implements AdminRequest {}

    /** Changes the address of a voter or learner that already runs at the new address. */
    record UpdateMember(MemberAddress member) implements AdminRequest {}

    /** Promotes a learner to voter once it has caught up. */
    record PromoteMember(String nodeId) implements AdminRequest {}

    /** Removes a voter or a learner. If the node is the leader, it transfers leadership first. */
    record RemoveMember(String nodeId) implements AdminRequest {}

    /**
     * Removes a voter that lost its disk and adds it again as a learner. Repeating the request promotes the learner
     * once it has caught up.
     */
    record ReplaceMember(String nodeId) implements AdminRequest {}

    /** Raises the cluster's format level to the highest that the leader supports, if every member supports it. */
    record UpgradeCluster() implements AdminRequest {}

    /** Transfers leadership to a voter, or to any responsive voter if {@code nodeId} is empty. */
    record TransferLeadership(String nodeId) implements AdminRequest {}
}
