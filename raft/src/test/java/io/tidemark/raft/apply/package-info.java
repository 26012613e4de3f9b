@NullMarked
package io.tidemark.raft.apply;

import org.jspecify.annotations.NullMarked;
