/**
 * Records client operations with their results, and checks these histories for consistency violations. Uses only the
 * {@code core} module and knows nothing of clusters or faults, so a saved history can be checked like a new one.
 */
@NullMarked
package io.tidemark.testkit.history;

import org.jspecify.annotations.NullMarked;
