/** Produces numbered messages, consumes them in processes of their own, and counts skips and duplicates. */
@NullMarked
package io.tidemark.scenarios.traffic;

import org.jspecify.annotations.NullMarked;
