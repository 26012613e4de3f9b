/**
 * Program: the playground of {@code scripts/quickstart --playground}, and the scenario that tries it as a new user would.
 */
@NullMarked
package io.tidemark.scenarios.playground;

import org.jspecify.annotations.NullMarked;
