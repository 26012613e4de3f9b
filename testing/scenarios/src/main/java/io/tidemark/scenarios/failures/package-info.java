/** Scenarios of failures other than {@code kill -9}, with the default intervals of RocketMQ. */
@NullMarked
package io.tidemark.scenarios.failures;

import org.jspecify.annotations.NullMarked;
