/** The {@code undo} command, and reads of past offsets and deleted groups. Uses {@code connect}, {@code plan}, {@code time}, {@code exit} and {@code output}. */
@NullMarked
package io.tidemark.cli.history;

import org.jspecify.annotations.NullMarked;
