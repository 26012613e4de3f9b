/** {@code tidemark redeliver}, which delivers or dismisses the messages that groups have skipped. */
@NullMarked
package io.tidemark.cli.skip;

import org.jspecify.annotations.NullMarked;
