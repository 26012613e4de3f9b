/**
 * Sends back the consumers that survive a failover with a position beyond the new master's log. Needs only the broker's own log and
 * requests, and uses neither Tidemark nor a RocketMQ type. Internal; {@link io.tidemark.broker.survivor.Survivors} is the entry point.
 */
@NullMarked
package io.tidemark.broker.survivor;

import io.tidemark.broker.NullMarked;
