/** The timers with which JRaft detects a failed leader or a lost quorum. Uses no other package of this module. */
@NullMarked
package io.tidemark.raft.timer;

import org.jspecify.annotations.NullMarked;
