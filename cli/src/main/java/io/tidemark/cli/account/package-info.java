/** The {@code accounts} commands, which validate an accounts file offline. Uses {@code exit} and {@code output}. */
@NullMarked
package io.tidemark.cli.account;

import org.jspecify.annotations.NullMarked;
