/** The benchmark behind {@code scripts/compare restart}: two builds restart at the same moment. Internal. */
@NullMarked
package io.tidemark.bench.restart;

import org.jspecify.annotations.NullMarked;
