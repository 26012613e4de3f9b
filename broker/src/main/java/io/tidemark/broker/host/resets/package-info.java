/** RocketMQ's ways to move running consumers. Internal. */
@NullMarked
package io.tidemark.broker.host.resets;

import io.tidemark.broker.NullMarked;
