/** The scenario for lag, group status and resets to a time, as operators see them. */
@NullMarked
package io.tidemark.scenarios.lag;

import org.jspecify.annotations.NullMarked;
