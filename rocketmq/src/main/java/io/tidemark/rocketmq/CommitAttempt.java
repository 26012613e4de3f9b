package io.tidemark.rocketmq;

/**
 * One commit of a queue's offset. Not a record, because attempts are compared by identity: two commits of the same
 * offset may have different outcomes.
 */
final class CommitAttempt {

    private final long offset;
    private final long memory;

    /**
     * Creates an attempt that is about to be sent.
     *
     * @param offset the offset to commit
     * @param memory the consumer's in-memory offset; it differs only if the application commits an offset directly
     */
    CommitAttempt(long offset, long memory) {
        this.offset = offset;
        this.memory = memory;
    }

    long offset() {
        return offset;
    }

    long memory() {
        return memory;
    }
}
