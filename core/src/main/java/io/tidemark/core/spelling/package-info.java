/**
 * Matching of typed names: suggestions for typos, and patterns for groups. Internal: not part of the Java API. Uses no other Tidemark
 * package.
 */
@NullMarked
package io.tidemark.core.spelling;

import org.jspecify.annotations.NullMarked;
