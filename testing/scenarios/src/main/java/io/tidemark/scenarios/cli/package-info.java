/** Program: the commands of {@code scripts/dev/scenarios}. */
@NullMarked
package io.tidemark.scenarios.cli;

import org.jspecify.annotations.NullMarked;
