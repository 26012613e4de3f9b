package io.tidemark.raft;

/**
 * The reason why a request failed.
 *
 * @param remark a human-readable message: what failed, with which values, and what to do
 */
public record StoreFailure(FailureKind kind, String remark) {}
