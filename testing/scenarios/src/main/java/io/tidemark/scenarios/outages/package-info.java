/** Cases: Tidemark is down, loses its data, or returns to older data. Internal. */
@NullMarked
package io.tidemark.scenarios.outages;

import org.jspecify.annotations.NullMarked;
