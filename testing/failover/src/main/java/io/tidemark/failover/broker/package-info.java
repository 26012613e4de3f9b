/** Simulated brokers and operators that send the requests of the package io.tidemark.server.handler.broker and record them. */
@NullMarked
package io.tidemark.failover.broker;

import org.jspecify.annotations.NullMarked;
