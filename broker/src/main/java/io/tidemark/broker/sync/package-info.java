/**
 * Keeps a broker's offset table and Tidemark equal. It reaches the broker only through {@link io.tidemark.broker.sync.port.Broker},
 * and uses no RocketMQ type. Internal; {@link io.tidemark.broker.sync.Replicator} is the entry point.
 */
@NullMarked
package io.tidemark.broker.sync;

import io.tidemark.broker.NullMarked;
