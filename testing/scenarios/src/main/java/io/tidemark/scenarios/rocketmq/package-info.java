/** Tools: download RocketMQ's releases, run their programs as processes, and send them administrative requests. */
@NullMarked
package io.tidemark.scenarios.rocketmq;

import org.jspecify.annotations.NullMarked;
