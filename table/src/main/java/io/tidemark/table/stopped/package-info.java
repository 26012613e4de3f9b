/** The interfaces through which the command line reads a stopped node's log, and bootstraps a new cluster on it. The modules {@code raft} and {@code server} implement them. */
@NullMarked
package io.tidemark.table.stopped;

import org.jspecify.annotations.NullMarked;
