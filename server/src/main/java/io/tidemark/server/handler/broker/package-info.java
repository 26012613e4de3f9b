/**
 * Handlers for brokers' claims, writes, listings and watches. May use {@code request} and {@code scan}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.broker;

import org.jspecify.annotations.NullMarked;
