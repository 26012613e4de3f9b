package io.tidemark.raft.identity;

/** A node's status in the committed configuration, looked up by Raft address. */
public enum Standing {
    VOTER,
    LEARNER,
    NO_MEMBER
}
