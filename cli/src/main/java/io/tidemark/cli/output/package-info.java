/** Prints tables, JSON, CSV and progress bars. Uses {@code time}. */
@NullMarked
package io.tidemark.cli.output;

import org.jspecify.annotations.NullMarked;
