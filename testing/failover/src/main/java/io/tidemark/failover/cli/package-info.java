/** The command line of {@code scripts/failover}. It is the top layer and may use every other package of this module. */
@NullMarked
package io.tidemark.failover.cli;

import org.jspecify.annotations.NullMarked;
