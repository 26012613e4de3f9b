/**
 * Cases: failures other than {@code kill -9}, with the default intervals of RocketMQ. The tools that inject them are in {@code
 * fault}.
 */
@NullMarked
package io.tidemark.scenarios.failures;

import org.jspecify.annotations.NullMarked;
