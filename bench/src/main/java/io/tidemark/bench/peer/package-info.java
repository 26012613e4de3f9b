/**
 * The comparison behind {@code scripts/dev/peers}: runs the same workloads against Tidemark and other systems in turn, and
 * reports each system's speed and durability. Uses {@code bench.load} and the process management in {@code failover}.
 */
@NullMarked
package io.tidemark.bench.peer;

import org.jspecify.annotations.NullMarked;
