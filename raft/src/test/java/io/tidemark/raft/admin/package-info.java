@NullMarked
package io.tidemark.raft.admin;

import org.jspecify.annotations.NullMarked;
