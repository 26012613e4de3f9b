/**
 * Checks that the fault tests detect bugs. Byteman rules in {@code testing/failover/src/bugs} inject seeded bugs into running
 * nodes, and a designated fault must catch each bug. Uses the {@code cluster} and {@code run} packages.
 */
@NullMarked
package io.tidemark.failover.bug;

import org.jspecify.annotations.NullMarked;
