/** Tools: run a scenario. They own its processes and directory, run its two sides, and collect its results. */
@NullMarked
package io.tidemark.scenarios.run;

import org.jspecify.annotations.NullMarked;
