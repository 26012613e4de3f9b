/**
 * Program: random sequences of faults on real brokers. {@code Plan} draws the faults, {@code Injector} injects them into a
 * {@code Site}, {@code Clients} observes the effects, and {@code Outcome} gives the verdict.
 */
@NullMarked
package io.tidemark.scenarios.chaos;

import org.jspecify.annotations.NullMarked;
