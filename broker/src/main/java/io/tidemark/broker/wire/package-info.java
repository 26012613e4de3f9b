/** The broker requests of docs/internals/broker-protocol.md, over JDK sockets. Uses no RocketMQ type. */
@NullMarked
package io.tidemark.broker.wire;

import io.tidemark.broker.NullMarked;
