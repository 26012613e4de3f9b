@NullMarked
package io.tidemark.bench.scale;

import org.jspecify.annotations.NullMarked;
