/** Tools: produce numbered messages, consume them in processes of their own, and count skips and duplicates. */
@NullMarked
package io.tidemark.scenarios.traffic;

import org.jspecify.annotations.NullMarked;
