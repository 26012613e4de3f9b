/** The formats of numbers, durations and lists. */
@NullMarked
package io.tidemark.core.text;

import org.jspecify.annotations.NullMarked;
