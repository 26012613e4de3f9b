/**
 * JMH benchmarks, one class per subject, run by {@code scripts/bench}. The cluster benchmarks start nodes with
 * {@code failover.cluster}.
 */
@NullMarked
package io.tidemark.bench.micro;

import org.jspecify.annotations.NullMarked;
