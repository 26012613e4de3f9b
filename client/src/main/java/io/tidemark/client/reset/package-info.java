/** Resets as an operator makes them: to a time, with an undo, and with their outcome. Begin with {@link io.tidemark.client.reset.Resets}. */
@NullMarked
package io.tidemark.client.reset;

import org.jspecify.annotations.NullMarked;
