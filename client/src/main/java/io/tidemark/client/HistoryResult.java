package io.tidemark.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The result of a {@link History} read. */
public sealed interface HistoryResult<T> permits Results.Found {

    /** Returns the items, in the order that the {@link History} method states. */
    List<T> items();

    /** Returns the revision at which the read began. */
    long revision();

    /** Returns the time from which the node has history, or empty if it has none. */
    Optional<Instant> knownSince();

    /** Returns whether the history covers the whole range. If not, items may be missing, but none is wrong. */
    boolean complete();

    /** Returns whether the read stopped at {@link HistoryQuery#limit} before the end of the range. */
    boolean truncated();

    /** Returns a sentence for a result that is not {@link #complete}. The range is a phrase such as "around revision 7". */
    default String describeGap(String range) {
        return "the history is incomplete " + range + ": "
                + knownSince()
                        .map(since ->
                                "it starts at " + since + ", and may have gaps from a time when the node was behind.")
                        .orElse("the node has not recorded any yet.");
    }
}
