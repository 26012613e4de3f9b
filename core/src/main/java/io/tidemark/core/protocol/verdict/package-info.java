/** The reports of a broker's members, and the verdict that they give: whether the next failover is protected. */
@NullMarked
package io.tidemark.core.protocol.verdict;

import org.jspecify.annotations.NullMarked;
