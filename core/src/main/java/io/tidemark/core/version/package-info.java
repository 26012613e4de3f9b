/** The version of this build. */
@NullMarked
package io.tidemark.core.version;

import org.jspecify.annotations.NullMarked;
