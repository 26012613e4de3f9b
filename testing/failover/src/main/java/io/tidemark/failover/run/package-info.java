/**
 * Runs a fault in rounds under load, checks each round, and collects the results. Uses the {@code cluster},
 * {@code disk}, {@code history} and {@code load} packages.
 */
@NullMarked
package io.tidemark.failover.run;

import org.jspecify.annotations.NullMarked;
