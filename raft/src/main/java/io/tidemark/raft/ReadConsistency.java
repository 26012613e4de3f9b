package io.tidemark.raft;

/** The consistency guarantee of a read. */
public enum ReadConsistency {
    /** Sees every commit that was acknowledged before the read began, on any node. */
    LINEARIZABLE,
    /** Sees the commits that this node has applied so far. Works without a leader. */
    STALE
}
