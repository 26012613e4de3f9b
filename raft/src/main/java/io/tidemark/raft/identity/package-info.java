/**
 * The cluster and node that a data directory belongs to, cluster bootstrap, and joining with an empty directory. May
 * use {@code rpc}, {@code storage}, {@code start} and {@code thread}. Internal: types are public only for the other
 * packages of this module.
 */
@NullMarked
package io.tidemark.raft.identity;

import org.jspecify.annotations.NullMarked;
