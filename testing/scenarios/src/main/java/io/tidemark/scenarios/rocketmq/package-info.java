/** Downloads RocketMQ releases, runs their programs as processes, and sends them administrative requests. */
@NullMarked
package io.tidemark.scenarios.rocketmq;

import org.jspecify.annotations.NullMarked;
