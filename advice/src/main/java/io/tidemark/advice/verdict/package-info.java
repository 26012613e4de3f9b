/** The rules that combine the reports of a broker's members into a verdict: whether the next failover is protected. */
@NullMarked
package io.tidemark.advice.verdict;

import org.jspecify.annotations.NullMarked;
