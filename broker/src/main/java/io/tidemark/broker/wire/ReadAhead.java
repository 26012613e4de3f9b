package io.tidemark.broker.wire;

/** What it means that a consumer has pulled messages after its position's offset. */
public enum ReadAhead {
    /** The consumer's application decides when to commit them. */
    UNCOMMITTED(0),
    /** A push consumer has not finished the first of them, and may have processed the others. */
    BLOCKED(1),
    /** An ordered consumer has not finished the first of them, and has not begun the others. */
    BLOCKED_IN_ORDER(2);

    /** The number in a queue report. */
    final int code;

    ReadAhead(int code) {
        this.code = code;
    }
}
