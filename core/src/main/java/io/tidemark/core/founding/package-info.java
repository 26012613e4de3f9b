/**
 * The interfaces through which the command line bootstraps a new cluster from the offsets of an earlier one. The
 * {@code server} module implements them. Uses no other Tidemark package.
 */
@NullMarked
package io.tidemark.core.founding;

import org.jspecify.annotations.NullMarked;
