@NullMarked
package io.tidemark.raft.write;

import org.jspecify.annotations.NullMarked;
