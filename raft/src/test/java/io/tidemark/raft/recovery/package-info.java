@NullMarked
package io.tidemark.raft.recovery;

import org.jspecify.annotations.NullMarked;
