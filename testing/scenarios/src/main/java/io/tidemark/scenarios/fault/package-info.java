/**
 * Tools: inject faults into a broker's host and network, without privileges. The cases that use them are in {@code failures}.
 */
@NullMarked
package io.tidemark.scenarios.fault;

import org.jspecify.annotations.NullMarked;
