/**
 * What a node knows about its cluster: the leader, the members, and the connections to them. May use {@code rpc},
 * {@code identity} and {@code storage}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.cluster;

import org.jspecify.annotations.NullMarked;
