/**
 * Describes the source tree and the machine of a run.
 * The {@code failover} module has the rest of this package.
 */
@NullMarked
package io.tidemark.failover.report;

import org.jspecify.annotations.NullMarked;
