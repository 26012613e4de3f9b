/**
 * A node's Prometheus metrics and its slow commit log. No other package uses Micrometer. May use {@code http} and the
 * observer types of {@code remoting}.
 */
@NullMarked
package io.tidemark.server.metrics;

import org.jspecify.annotations.NullMarked;
