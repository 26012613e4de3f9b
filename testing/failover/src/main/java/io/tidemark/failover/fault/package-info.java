/**
 * The fault scenarios. Each injects a fault into a cluster under load, checks the invariants, and verifies that the
 * fault took effect. Uses the {@code cluster}, {@code disk}, {@code load}, {@code report}, {@code run} and {@code wire}
 * packages.
 */
@NullMarked
package io.tidemark.failover.fault;

import org.jspecify.annotations.NullMarked;
