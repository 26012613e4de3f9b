/** Follows each reset until its consumers have taken it or have ignored it. {@code Resets} is the entry point. Internal. */
@NullMarked
package io.tidemark.broker.sync.reset;

import io.tidemark.broker.NullMarked;
