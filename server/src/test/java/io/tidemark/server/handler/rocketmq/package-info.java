@NullMarked
package io.tidemark.server.handler.rocketmq;

import org.jspecify.annotations.NullMarked;
