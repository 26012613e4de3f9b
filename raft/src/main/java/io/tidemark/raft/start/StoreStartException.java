package io.tidemark.raft.start;

/** Thrown when a node cannot start until an operator acts. The message says what is wrong, where, and what to do. */
public abstract sealed class StoreStartException extends Exception
        permits OldPeerException,
                BuildTooOldException,
                DamagedStorageException,
                DirectoryFailedException,
                DirectoryInUseException,
                ForeignClusterException,
                NodeWipedException,
                StartCancelledException,
                WrongNodeException {

    private static final long serialVersionUID = 1L;

    StoreStartException(String message) {
        super(message);
    }

    StoreStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
