package io.tidemark.testkit.load;

import io.tidemark.client.TidemarkException;
import io.tidemark.testkit.history.OperationKind;

/**
 * An operation that failed.
 *
 * @param atNanos when the client received the error, since the round began
 * @param node the node that received the request
 */
public record ClientError(long atNanos, String client, String node, OperationKind kind, TidemarkException failure) {

    /** Returns one line for a report. */
    public String text() {
        return "%.3f s %s %s through %s: %s: %s"
                .formatted(atNanos / 1e9, client, kind, node, failure.getClass().getSimpleName(), failure.getMessage());
    }
}
