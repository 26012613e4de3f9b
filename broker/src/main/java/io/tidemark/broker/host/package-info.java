/**
 * Adapts the supported versions of RocketMQ to the interfaces of the package {@code sync}. Internal.
 */
@NullMarked
package io.tidemark.broker.host;

import io.tidemark.broker.NullMarked;
