/** Cases: the verdict of {@code tidemark brokers check} is compared with the real state of a site. */
@NullMarked
package io.tidemark.scenarios.verdict;

import org.jspecify.annotations.NullMarked;
