/**
 * Creates the threads of a node, and closes resources in order. Uses no other package.
 *
 * Internal: types are public only for this module and the server.
 */
@NullMarked
package io.tidemark.raft.thread;

import org.jspecify.annotations.NullMarked;
