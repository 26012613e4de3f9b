/** Formats the harnesses' results as tables. Uses no other package. */
@NullMarked
package io.tidemark.testkit.table;

import org.jspecify.annotations.NullMarked;
