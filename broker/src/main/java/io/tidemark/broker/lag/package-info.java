/** Follows the consumers' progress and resets, and reports them to Tidemark. Uses no RocketMQ types. Internal. */
@NullMarked
package io.tidemark.broker.lag;

import io.tidemark.broker.NullMarked;
