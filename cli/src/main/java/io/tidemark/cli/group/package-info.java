/** Consumer groups as a whole. */
@NullMarked
package io.tidemark.cli.group;

import org.jspecify.annotations.NullMarked;
