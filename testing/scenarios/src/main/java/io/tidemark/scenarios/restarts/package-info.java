/** Cases: a single broker crashes, loses files, or runs while Tidemark is down. Internal. */
@NullMarked
package io.tidemark.scenarios.restarts;

import org.jspecify.annotations.NullMarked;
