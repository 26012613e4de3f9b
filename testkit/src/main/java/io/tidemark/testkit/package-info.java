/**
 * Starts RocketMQ's name server and broker as processes. The module's other packages keep their released names under
 * {@code io.tidemark.failover}.
 */
@NullMarked
package io.tidemark.testkit;

import org.jspecify.annotations.NullMarked;
