/** The benchmark behind {@code scripts/scale}: many simulated brokers send the broker plug-in's requests to a cluster. */
@NullMarked
package io.tidemark.bench.scale;

import org.jspecify.annotations.NullMarked;
