/**
 * Measures the availability gaps of a three-node etcd cluster after leader faults, for comparison. Uses the
 * {@code cluster}, {@code load} and {@code run} packages.
 */
@NullMarked
package io.tidemark.failover.etcd;

import org.jspecify.annotations.NullMarked;
