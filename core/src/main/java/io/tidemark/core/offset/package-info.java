/** A position, its key, and the rules for the names in it. Uses no other Tidemark package. */
@NullMarked
package io.tidemark.core.offset;

import org.jspecify.annotations.NullMarked;
