package io.tidemark.cli.history;

import io.tidemark.client.HistoryResult;

/** Describes which times a node's history covers. */
public final class RecordedPeriod {

    private RecordedPeriod() {}

    /** Returns a sentence for a read whose range is not fully covered. */
    public static String incomplete(HistoryResult<?> result, String range) {
        return "the history is incomplete " + range + ": "
                + result.knownSince()
                        .map(since ->
                                "it starts at " + since + ", and may have gaps from a time when the node was behind.")
                        .orElse("the node has not recorded any yet.");
    }
}
