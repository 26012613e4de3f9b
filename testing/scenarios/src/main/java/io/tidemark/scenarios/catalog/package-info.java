/** The scenarios. Each runs real RocketMQ processes and checks what consumers and operators see. */
@NullMarked
package io.tidemark.scenarios.catalog;

import org.jspecify.annotations.NullMarked;
