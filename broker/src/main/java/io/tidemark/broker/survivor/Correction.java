package io.tidemark.broker.survivor;

/** What the broker does with a pull in place of serving it as it is. Immutable. */
public final class Correction {
    /** How the broker responds. */
    public enum Action {
        /** It serves the pull, and corrects only the commit. */
        SERVE,
        /** It responds after a pause that there is no new message. */
        WAIT,
        /** It makes the consumer pull from the offset next. The consumer keeps its cached messages and its committed offset. */
        CONTINUE,
        /** It makes the consumer drop the queue with its cached messages, commit the offset, and start there. */
        RESTART
    }

    public final Action action;

    /** The offset of the consumer's next pull. */
    public final long offset;

    /** The offset to commit in place of the pull's, or {@link Pull#NO_COMMIT}. */
    public final long commit;

    Correction(Action action, long offset, long commit) {
        this.action = action;
        this.offset = offset;
        this.commit = commit;
    }
}
