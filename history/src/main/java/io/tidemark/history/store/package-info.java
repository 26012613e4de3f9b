/**
 * A node's history store. Internal: {@code NodeHistory} is public
 * only for the composition root.
 */
@NullMarked
package io.tidemark.history.store;

import org.jspecify.annotations.NullMarked;

/*
 * Each node builds its history from the entries that it applies, in a RocksDB database of its own in storePathRootDir/history.
 *
 * History is derived data. The state machine never reads it and never waits for it, so a slow, full or corrupt history cannot delay a
 * commit or stop a node. Times and authors come from the log entries, so all nodes record the same history.
 *
 * A sample is taken when the table's time enters a new minute. The state machine freezes the table, and the writer's thread stores the
 * positions that moved. Each sample has the level of the longest period that has just ended:
 *
 * - minute: holds the positions that moved in: that minute; kept for: 2 hours
 * - ten minutes: holds the positions that moved in: those ten minutes; kept for: 1 day
 * - hour: holds the positions that moved in: that hour; kept for: historyRetentionHours
 * - full, every 6 hours: holds the positions that moved in: all positions; kept for: historyRetentionHours
 *
 * Deleting the lower levels thins the history without a rewrite. Each sample is one table file, sorted by group. It is never
 * compacted, a group's read is one short range scan per sample, and a deletion frees the space at once. HistoryKeys has the layout.
 *
 * History expires at a full sample, so up to 6 hours more than the retention is kept. A position that last moved before that point is
 * still in the full sample. The table's time advances only with entries, so an idle cluster takes no samples and expires nothing. If a
 * leader's clock was far ahead, no samples are taken until real time has caught up; events are still recorded.
 */
