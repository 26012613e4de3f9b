/** The API of a node's history: queries, their results and the settings. {@code history.store} implements it. */
@NullMarked
package io.tidemark.history;

import org.jspecify.annotations.NullMarked;
