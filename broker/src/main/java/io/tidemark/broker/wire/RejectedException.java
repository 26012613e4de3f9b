package io.tidemark.broker.wire;

import java.io.IOException;

/** An error response from a node. */
public final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The response's {@code errorKind}, as listed in docs/reference/protocol.md. */
    public final String errorKind;

    /** For how long a busy node has postponed a write that may wait; 0 for any other rejection. */
    public final long postponedMillis;

    /** The response's field {@code lacks}, or "". */
    final String lacks;

    public RejectedException(String errorKind, String remark) {
        this(errorKind, remark, 0);
    }

    public RejectedException(String errorKind, String remark, long postponedMillis) {
        this(errorKind, remark, postponedMillis, "");
    }

    RejectedException(String errorKind, String remark, long postponedMillis, String lacks) {
        super(errorKind + ": " + remark);
        this.errorKind = errorKind;
        this.lacks = lacks;
        this.postponedMillis = postponedMillis;
    }

    /** Returns whether the same request can succeed later without an operator's help. */
    public boolean isTransient() {
        return errorKind.equals("UNAVAILABLE") || errorKind.equals("OUTCOME_UNKNOWN") || errorKind.equals("BUSY");
    }

    /** Returns whether the broker's claim did not permit the request, which therefore changed nothing. */
    public boolean isFenced() {
        return errorKind.equals("FENCED");
    }
}
