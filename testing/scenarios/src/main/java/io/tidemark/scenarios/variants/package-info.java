/** Cases: unusual releases and settings of RocketMQ, and earlier releases of Tidemark. Internal. */
@NullMarked
package io.tidemark.scenarios.variants;

import org.jspecify.annotations.NullMarked;
