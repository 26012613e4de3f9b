/**
 * A node's history store; {@code docs/internals/history.md} describes its design. Internal: {@code NodeHistory} is public
 * only for the composition root.
 */
@NullMarked
package io.tidemark.history.store;

import org.jspecify.annotations.NullMarked;
