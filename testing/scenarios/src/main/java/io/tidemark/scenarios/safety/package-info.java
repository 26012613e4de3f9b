/**
 * Scenarios that show that the plug-in is never worse than stock: given the same faults and operator mistakes, a group
 * receives every message that it receives from a stock broker, and repeats no more.
 */
@NullMarked
package io.tidemark.scenarios.safety;

import org.jspecify.annotations.NullMarked;
