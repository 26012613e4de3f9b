@NullMarked
package io.tidemark.raft.forward;

import org.jspecify.annotations.NullMarked;
