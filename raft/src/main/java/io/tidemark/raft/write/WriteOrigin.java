package io.tidemark.raft.write;

import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;

/**
 * The sender of a write, which receives its result: a client of this node, or a follower that forwarded the write. Exactly
 * one of the result methods is called, on any thread.
 */
public interface WriteOrigin {

    /**
     * Reports that the write was applied.
     *
     * @param changed the number of positions that its log entry changed
     */
    void applied(long revision, int changed);

    /** Reports a definite rejection or an unknown outcome. */
    void failed(StoreFailure failure);

    /** Reports a rejection that only some of the write's positions caused. */
    default void failedForSome(StoreFailure failure) {
        failed(failure);
    }

    /** Whether this node may propose the write under this leadership. */
    default boolean mayBeProposedIn(Leadership.View view) {
        return true;
    }

    /** Whether the sender is a client of this node. */
    default boolean isClient() {
        return true;
    }

    /** Returns the origin of a client's commit. */
    static WriteOrigin ofCommit(CommitListener listener) {
        return new WriteOrigin() {
            @Override
            public void applied(long revision, int changed) {
                listener.committed(revision);
            }

            @Override
            public void failed(StoreFailure failure) {
                listener.failed(failure);
            }
        };
    }

    /** Returns the origin of a client's change. */
    static WriteOrigin ofChange(ChangeListener listener) {
        return new WriteOrigin() {
            @Override
            public void applied(long revision, int changed) {
                listener.changed(revision, changed);
            }

            @Override
            public void failed(StoreFailure failure) {
                listener.failed(failure);
            }
        };
    }
}
