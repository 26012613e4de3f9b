/** The lines of a node's status whose codes the protocol documents, and the formats of numbers, durations and lists. */
@NullMarked
package io.tidemark.core.text;

import org.jspecify.annotations.NullMarked;
