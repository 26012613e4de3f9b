/**
 * An offset store that lets RocketMQ's own consumers keep their offsets in Tidemark. Applications start with
 * {@link io.tidemark.rocketmq.TidemarkOffsetStore}. The package uses the Tidemark client and RocketMQ's client, and no
 * server code.
 */
@NullMarked
package io.tidemark.rocketmq;

import org.jspecify.annotations.NullMarked;
