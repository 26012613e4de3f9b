package io.tidemark.broker.survivor;

/** A pull request. Immutable. */
public final class Pull {
    public static final long NO_COMMIT = -1;

    final long offset;

    /** The offset that a push consumer commits with its pull, or {@link #NO_COMMIT}. */
    final long commit;

    /** Whether the pull brings its own subscription, so that it needs no heartbeat, and is not a lite pull consumer's. */
    final boolean isStandalone;

    public Pull(long offset, long commit, boolean isStandalone) {
        this.offset = offset;
        this.commit = commit;
        this.isStandalone = isStandalone;
    }

    /** Whether the application or tool names the offset of each pull, so that any offset may be a seek. */
    boolean isManual() {
        return isStandalone && commit == NO_COMMIT;
    }
}
