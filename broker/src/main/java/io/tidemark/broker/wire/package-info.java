/** The broker requests of the package io.tidemark.server.handler.broker, over JDK sockets. Uses no RocketMQ type. */
@NullMarked
package io.tidemark.broker.wire;

import io.tidemark.broker.NullMarked;
