/** Cases: consumers outlive a master whose successor lacks its last messages. */
@NullMarked
package io.tidemark.scenarios.survivor;

import org.jspecify.annotations.NullMarked;
