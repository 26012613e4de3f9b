/**
 * The exceptions that stop a node from starting, and the active warnings of a running node. Uses no other package of
 * this module.
 */
@NullMarked
package io.tidemark.raft.start;

import org.jspecify.annotations.NullMarked;
