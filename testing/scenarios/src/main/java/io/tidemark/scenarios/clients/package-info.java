/** Scenarios for clients other than Java's concurrent push consumer, and for a proxy in cluster mode. */
@NullMarked
package io.tidemark.scenarios.clients;

import org.jspecify.annotations.NullMarked;
