/** Reads and writes the fields of binary formats: log entries, bodies and the history. Uses no other Tidemark package. */
@NullMarked
package io.tidemark.core.codec;

import org.jspecify.annotations.NullMarked;
