/**
 * Bootstraps a new cluster on a stopped node, for {@code tidemark restore} and {@code tidemark recover}. May use
 * {@code identity}, {@code storage} and {@code rpc}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.recovery;

import org.jspecify.annotations.NullMarked;
