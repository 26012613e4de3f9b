/**
 * A node's files: the Raft log, the term and vote, snapshots, and the published consumerOffset.json. May use
 * {@code start} and {@code thread}. Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.storage;

import org.jspecify.annotations.NullMarked;
