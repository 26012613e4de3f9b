/**
 * Stores run results as JSON and renders them as a report with charts. Uses the {@code cluster} and {@code run}
 * packages.
 */
@NullMarked
package io.tidemark.failover.report;

import org.jspecify.annotations.NullMarked;
