/** What a command would change, shown before it does. */
@NullMarked
package io.tidemark.cli.plan;

import org.jspecify.annotations.NullMarked;
