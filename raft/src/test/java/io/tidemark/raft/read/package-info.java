@NullMarked
package io.tidemark.raft.read;

import org.jspecify.annotations.NullMarked;
