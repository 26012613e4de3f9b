@NullMarked
package io.tidemark.raft.node;

import org.jspecify.annotations.NullMarked;
