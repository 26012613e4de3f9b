/** Scenarios with replicated brokers: controller mode, master and slave, and DLedger. */
@NullMarked
package io.tidemark.scenarios.replicated;

import org.jspecify.annotations.NullMarked;
