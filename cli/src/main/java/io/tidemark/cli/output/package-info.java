/** How a command prints: rows as a table, JSON or CSV, and how far long work is. */
@NullMarked
package io.tidemark.cli.output;

import org.jspecify.annotations.NullMarked;
