/**
 * Program: the benchmarks of what the plug-in costs a broker in disk writes, latency, throughput, CPU time and startup time.
 */
@NullMarked
package io.tidemark.scenarios.cost;

import org.jspecify.annotations.NullMarked;
