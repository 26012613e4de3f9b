package io.tidemark.history;

import java.util.List;

/**
 * One page of a history read.
 *
 * @param revision the table's revision at the time of the read
 * @param knownSinceMillis the time at which this node's history begins
 * @param complete false if history is missing for a part of the range or point; the items are correct nevertheless
 * @param next the cursor of the next page, or "" after the last page
 */
public record HistoryPage<T>(long revision, long knownSinceMillis, boolean complete, List<T> items, String next) {}
