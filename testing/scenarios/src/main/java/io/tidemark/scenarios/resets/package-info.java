/**
 * Cases: a reset meets a restart, a failover or an unusual consumer. It must be followed exactly once, or be reported.
 * Internal.
 */
@NullMarked
package io.tidemark.scenarios.resets;

import org.jspecify.annotations.NullMarked;
