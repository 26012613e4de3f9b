/**
 * Tools: start and control the replicas of a broker in controller mode, as master and slave, or with DLedger. {@code
 * ReplicatedScenarios} lists cases from {@code switchovers} and {@code dledger}.
 */
@NullMarked
package io.tidemark.scenarios.replicated;

import org.jspecify.annotations.NullMarked;
