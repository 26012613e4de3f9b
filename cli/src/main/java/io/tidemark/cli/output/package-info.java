/** Prints tables, JSON, CSV and progress bars. Uses no other package of the command line. */
@NullMarked
package io.tidemark.cli.output;

import org.jspecify.annotations.NullMarked;
