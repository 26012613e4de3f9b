/** Runs a scenario: owns its processes and directory, runs its two sides, and collects its results. */
@NullMarked
package io.tidemark.scenarios.run;

import org.jspecify.annotations.NullMarked;
