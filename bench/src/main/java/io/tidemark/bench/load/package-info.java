/**
 * The load generator behind {@code scripts/dev/load}: sends RocketMQ requests over a few connections and measures
 * throughput and latency. Uses the {@code core} and {@code client} modules.
 */
@NullMarked
package io.tidemark.bench.load;

import org.jspecify.annotations.NullMarked;
