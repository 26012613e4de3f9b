package io.tidemark.failover.history.broker;

/**
 * One request as its client saw it. Times are nanoseconds since the history began.
 *
 * @param revision the response's revision; 0 unless the status is {@code OK}
 */
public record BrokerOperation(
        String client,
        String node,
        long invokedNanos,
        long returnedNanos,
        Status status,
        long revision,
        Action action) {

    private static final int SUMMARY_LENGTH_MAX = 400;

    /** How a request ended. */
    public enum Status {
        OK,
        /** Rejected by the claim. */
        FENCED,
        /** Rejected with another definite error. */
        REFUSED,
        /** May be applied once at any later time, or never. */
        UNKNOWN
    }

    public boolean isOk() {
        return status == Status.OK;
    }

    /** Returns whether the request was or may have been applied. */
    boolean mayHaveApplied() {
        return status == Status.OK || status == Status.UNKNOWN;
    }

    /** Returns the whole operation as one line. */
    public String text() {
        return "%d..%d us %s via %s %s revision=%d %s"
                .formatted(invokedNanos / 1_000, returnedNanos / 1_000, client, node, status, revision, action);
    }

    /** Returns {@link #text}, shortened if the operation has many positions. */
    String summary() {
        String text = text();
        return text.length() <= SUMMARY_LENGTH_MAX ? text : text.substring(0, SUMMARY_LENGTH_MAX) + "...";
    }
}
