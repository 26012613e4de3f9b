/**
 * Runs the plug-in's algorithm and Tidemark's state machine against a model of RocketMQ, in one thread and under a seed, and
 * compares each consumer's start with that of a stock twin. testing/simulator.md describes the rules.
 */
@NullMarked
package io.tidemark.broker.simulation;

import io.tidemark.broker.NullMarked;
