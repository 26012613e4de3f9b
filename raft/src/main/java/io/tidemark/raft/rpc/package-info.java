/**
 * The Raft port: the bolt server and client, TLS, and Tidemark's own messages between nodes. May use {@code start} and
 * {@code thread}. Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.rpc;

import org.jspecify.annotations.NullMarked;
