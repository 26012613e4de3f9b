@NullMarked
package io.tidemark.raft.cluster;

import org.jspecify.annotations.NullMarked;
