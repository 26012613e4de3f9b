package io.tidemark.raft.start;

/** Thrown when a node is stopped while its startup is waiting for other nodes. */
public final class StartCancelledException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    public StartCancelledException() {
        super("start cancelled while waiting for the other nodes");
    }
}
