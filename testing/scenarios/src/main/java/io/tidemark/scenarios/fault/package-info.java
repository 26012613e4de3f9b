/** Faults of a broker's host and network. They need no privileges. */
@NullMarked
package io.tidemark.scenarios.fault;

import org.jspecify.annotations.NullMarked;
