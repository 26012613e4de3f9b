/** Program: a long run without a fault, which looks for leaks. */
@NullMarked
package io.tidemark.scenarios.soak;

import org.jspecify.annotations.NullMarked;
