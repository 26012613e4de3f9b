/**
 * Cases: clients other than Java's concurrent push consumer, and a proxy in cluster mode. {@code CountingConsumer} and {@code
 * WithholdingKills} are tools that were released in this package.
 */
@NullMarked
package io.tidemark.scenarios.clients;

import org.jspecify.annotations.NullMarked;
