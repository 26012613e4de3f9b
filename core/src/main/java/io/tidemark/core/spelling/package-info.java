/**
 * Suggestions for mistyped settings, commands and options. Internal: not part of the Java API. Uses no other Tidemark
 * package.
 */
@NullMarked
package io.tidemark.core.spelling;

import org.jspecify.annotations.NullMarked;
