/** Simulated brokers and operators that send the requests of docs/internals/broker-protocol.md and record them. */
@NullMarked
package io.tidemark.failover.broker;

import org.jspecify.annotations.NullMarked;
