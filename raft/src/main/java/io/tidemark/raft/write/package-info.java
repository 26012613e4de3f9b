/**
 * Batches commits and changes into log entries and proposes them. {@code OffsetCommitBatcher} is the entry point. May
 * use {@code cluster}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.write;

import org.jspecify.annotations.NullMarked;
