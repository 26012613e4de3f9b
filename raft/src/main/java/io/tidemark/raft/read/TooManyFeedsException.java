package io.tidemark.raft.read;

/** Thrown when a node cannot track the changes of a further group or broker. */
final class TooManyFeedsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param subjects "groups" or "brokers" */
    TooManyFeedsException(int feedsMax, String subjects) {
        super("this node already has watches for " + feedsMax + " " + subjects + "; use another node, or end a watch");
    }
}
