/**
 * Handlers that let RocketMQ's clients and tools use a node as a name server and broker. May use {@code request} and
 * {@code scan}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.rocketmq;

import org.jspecify.annotations.NullMarked;
