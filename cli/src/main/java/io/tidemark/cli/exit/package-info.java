/** Exit codes and error reports. Uses no other package of the command line. */
@NullMarked
package io.tidemark.cli.exit;

import org.jspecify.annotations.NullMarked;
