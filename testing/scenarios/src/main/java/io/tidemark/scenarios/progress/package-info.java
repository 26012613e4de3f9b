/** Cases: the broker's own progress survives a failure. That is POP retries, checks of transactions, and timer messages. */
@NullMarked
package io.tidemark.scenarios.progress;

import org.jspecify.annotations.NullMarked;
