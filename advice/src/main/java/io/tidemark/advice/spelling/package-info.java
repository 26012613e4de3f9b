/**
 * Matching of typed names: suggestions for typos, and patterns for groups. Internal: not part of the Java API. Uses no other Tidemark
 * package.
 */
@NullMarked
package io.tidemark.advice.spelling;

import org.jspecify.annotations.NullMarked;
