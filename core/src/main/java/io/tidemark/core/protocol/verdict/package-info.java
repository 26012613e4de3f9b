/** The reports of a broker's members, and the verdicts that a node returns. */
@NullMarked
package io.tidemark.core.protocol.verdict;

import org.jspecify.annotations.NullMarked;
