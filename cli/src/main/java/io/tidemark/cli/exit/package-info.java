/** How a command ends. */
@NullMarked
package io.tidemark.cli.exit;

import org.jspecify.annotations.NullMarked;
