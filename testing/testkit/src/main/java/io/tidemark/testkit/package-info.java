/**
 * Starts RocketMQ's name server and broker as processes. The module's packages under {@code io.tidemark.failover} keep
 * their released names.
 */
@NullMarked
package io.tidemark.testkit;

import org.jspecify.annotations.NullMarked;
