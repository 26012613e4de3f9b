/**
 * Read-only access to a stopped node's Raft log, for the command line. The {@code raft} module implements it. Uses no
 * other Tidemark package.
 */
@NullMarked
package io.tidemark.core.log;

import org.jspecify.annotations.NullMarked;
