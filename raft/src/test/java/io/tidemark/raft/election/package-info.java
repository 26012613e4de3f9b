@NullMarked
package io.tidemark.raft.election;

import org.jspecify.annotations.NullMarked;
